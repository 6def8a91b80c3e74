//! A threaded Raft with the interface of the lab, through persistence. A leader sends its whole log.

pub mod persister;

use std::hash::{BuildHasher, RandomState};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use futures::channel::mpsc::UnboundedSender;

use crate::proto::raftpb::RaftClient;
use persister::Persister;

const VOTE: &str = "raft.request_vote";
const APPEND: &str = "raft.append_entries";

pub enum ApplyMsg {
    Command { index: u64, data: Vec<u8> },
    Snapshot { index: u64, term: u64, data: Vec<u8> },
}

type Log = Vec<(usize, String)>;

pub struct Raft {
    peers: Vec<RaftClient>,
    me: usize,
    disk: Box<dyn Persister>,
    service: UnboundedSender<ApplyMsg>,
    term: usize,
    vote: Option<usize>,
    log: Log,
    commit: usize,
    votes: usize,
    matched: Vec<usize>,
    deadline: Instant,
}

impl Raft {
    pub fn new(
        peers: Vec<RaftClient>,
        me: usize,
        disk: Box<dyn Persister>,
        service: UnboundedSender<ApplyMsg>,
    ) -> Self {
        let (header, log) = decode(&String::from_utf8_lossy(&disk.raft_state()));
        let (term, vote) = (header.first().copied().unwrap_or(0), header.get(1).copied());
        let (matched, deadline) = (Vec::new(), next_deadline());
        Self { peers, me, disk, service, term, vote, log, commit: 0, votes: 0, matched, deadline }
    }

    fn leads(&self) -> bool {
        self.votes > self.peers.len() / 2
    }

    fn persist(&self) {
        let header = [&[self.term], self.vote.as_slice()].concat();
        self.disk.save_raft_state(encode(&header, &self.log).into());
    }

    fn observe(&mut self, term: usize) {
        if term > self.term {
            (self.term, self.vote, self.votes) = (term, None, 0);
        }
    }

    fn commit(&mut self, index: usize) {
        while self.commit < index {
            let data = self.log[self.commit].1.clone().into();
            self.commit += 1;
            let index = self.commit as u64;
            self.service.unbounded_send(ApplyMsg::Command { index, data }).unwrap();
        }
    }

    fn acknowledge(&mut self, peer: usize, length: usize) {
        self.matched[peer] = length;
        let copies = 1 + self.matched.iter().filter(|&&other| other >= length).count();
        if copies > self.peers.len() / 2 && end(&self.log[..length]).0 == self.term {
            self.commit(length);
        }
    }
}

#[derive(Clone)]
pub struct Node(Arc<Mutex<Raft>>);

impl Node {
    pub fn new(raft: Raft) -> Self {
        let node = Self(Arc::new(Mutex::new(raft)));
        let ticker = node.clone();
        thread::spawn(move || {
            loop {
                thread::sleep(Duration::from_millis(100));
                ticker.tick();
            }
        });
        node
    }

    pub fn start(&self, command: &impl ToString) -> Result<(), &str> {
        let raft = &mut *self.0.lock().unwrap();
        raft.leads().then(|| raft.log.push((raft.term, command.to_string()))).ok_or("not leader")
    }

    pub fn term(&self) -> u64 {
        self.0.lock().unwrap().term as u64
    }

    pub fn is_leader(&self) -> bool {
        self.0.lock().unwrap().leads()
    }

    pub fn snapshot(&self, _index: u64, _data: &[u8]) {
        unimplemented!()
    }

    pub fn cond_install_snapshot(&self, _term: u64, _index: u64, _data: &[u8]) -> bool {
        unimplemented!()
    }

    pub fn handle(&self, method: &str, request: &str) -> String {
        let (header, log) = decode(request);
        let [term, sender, commit] = header[..] else { unreachable!() };
        let mut raft = self.0.lock().unwrap();
        raft.observe(term);
        let may_vote = raft.vote.is_none() && end(&log) >= end(&raft.log);
        let accepts = term == raft.term && (method == APPEND || may_vote);
        if accepts {
            raft.deadline = next_deadline();
            raft.vote.get_or_insert(sender);
        }
        if accepts && method == APPEND {
            if !raft.log.starts_with(&log) {
                raft.log = log;
            }
            raft.commit(commit);
        }
        raft.persist();
        encode(&[raft.term, accepts.into()], &[])
    }

    fn tick(&self) {
        let raft = &mut *self.0.lock().unwrap();
        let method = if raft.leads() { APPEND } else { VOTE };
        if method == VOTE {
            if Instant::now() < raft.deadline {
                return;
            }
            (raft.term, raft.vote, raft.votes) = (raft.term + 1, Some(raft.me), 1);
            raft.matched = vec![0; raft.peers.len()];
        }
        raft.deadline = next_deadline();
        raft.persist();
        let (term, length) = (raft.term, raft.log.len());
        for peer in (0..raft.peers.len()).filter(|&peer| peer != raft.me) {
            let request = encode(&[term, raft.me, raft.commit], &raft.log);
            let (node, client) = (self.clone(), raft.peers[peer].0.clone());
            thread::spawn(move || {
                let Some(reply) = client.call(method, request) else { return };
                let (reply, _) = decode(&reply);
                let mut raft = node.0.lock().unwrap();
                raft.observe(reply[0]);
                match method {
                    _ if raft.term != term || reply[1] == 0 => {}
                    VOTE => raft.votes += 1,
                    _ => raft.acknowledge(peer, length),
                }
            });
        }
    }
}

fn next_deadline() -> Instant {
    Instant::now() + Duration::from_millis(400 + RandomState::new().hash_one(()) % 500)
}

fn end(log: &[(usize, String)]) -> (usize, usize) {
    (log.last().map_or(0, |entry| entry.0), log.len())
}

fn encode(header: &[usize], log: &[(usize, String)]) -> String {
    let entries = log.iter().map(|(term, command)| format!("\n{term} {command}"));
    header.iter().map(|number| format!("{number} ")).chain(entries).collect()
}

fn decode(text: &str) -> (Vec<usize>, Log) {
    let mut lines = text.lines();
    let header = lines.next().unwrap_or_default().split(' ').flat_map(str::parse).collect();
    let entries = lines.filter_map(|line| line.split_once(' '));
    (header, entries.map(|(term, command)| (term.parse().unwrap(), command.into())).collect())
}
