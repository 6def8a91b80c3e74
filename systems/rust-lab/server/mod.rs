//! A key/value server on a solution's Raft. It is a module of the solution's crate, whose RPC types
//! are private, so it must compile in every Rust edition since 2018.

mod disk;
mod edition;
mod events;
mod store;

use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, mpsc};
use std::time::Duration;
use std::{env, thread};

use labrpc::compat::{block_on_stream, unbounded};
use labrpc::transport::{Transport, unique_id};

use crate::proto::raftpb::{RaftClient, add_raft_service};
use crate::raft::{Node, Raft, persister::Persister};
use disk::FilePersister;
use store::Store;

const COMMIT_TIMEOUT: Duration = Duration::from_secs(5);

struct Service {
    node: Mutex<Node>,
    has_log: bool,
    snapshot_entries: u64,
    led_term: FilePersister,
    waiting: Mutex<BTreeMap<u64, mpsc::Sender<String>>>,
}

/// Runs a node with the arguments of `start` in system.yaml.
pub fn run() -> io::Result<()> {
    let arguments: Vec<_> = env::args().collect();
    let [_, number, client, event_file, part, snapshot_entries, peers @ ..] = &arguments[..] else {
        return Err(io::Error::other("too few arguments"));
    };
    let me = number.parse::<usize>().map_err(io::Error::other)? - 1;
    let snapshot_entries = snapshot_entries.parse().map_err(io::Error::other)?;
    let peers: Result<_, _> = peers.iter().map(|peer| peer.parse()).collect();
    let transport = Transport::bind(me, peers.map_err(io::Error::other)?)?;

    events::open(event_file)?;
    let persister = FilePersister::open("persister")?;
    let mut store = Store::restore(&persister.snapshot()).unwrap_or_default();
    let (sender, messages) = unbounded();
    let clients = transport.clients().map(RaftClient::new).collect();
    let node = Node::new(Raft::new(clients, me, Box::new(persister), sender));
    let service = Arc::new(Service {
        node: Mutex::new(node.clone()),
        has_log: part != "A",
        snapshot_entries: if part == "D" { snapshot_entries } else { 0 },
        led_term: FilePersister::open("led-term")?,
        waiting: Mutex::default(),
    });

    let applier = service.clone();
    thread::spawn(move || {
        for message in block_on_stream(messages) {
            edition::deliver(&applier, &mut store, message);
        }
    });
    let listener = TcpListener::bind(client)?;
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let service = service.clone();
            thread::spawn(move || service.serve(&stream));
        }
    });
    let mut builder = labrpc::ServerBuilder::new(me.to_string());
    add_raft_service(node, &mut builder).expect("the server has no other service");
    transport.serve(builder.build(), events::report_vote)
}

impl Service {
    fn serve(&self, mut stream: &TcpStream) -> io::Result<()> {
        for line in BufReader::new(stream).lines() {
            let reply = match line?.as_str() {
                "status" => self.status(),
                request if self.has_log => self.propose(request),
                // Reads of the empty store show whether there is a leader.
                _ if !self.node().is_leader() => "fail not-leader".into(),
                request if request.starts_with("get ") => "ok -".into(),
                _ => "fail writes require part B of the lab".into(),
            };
            stream.write_all((reply + "\n").as_bytes())?;
        }
        Ok(())
    }

    /// A follower reports the last term that it led. Its current term may harmlessly decrease in a
    /// restart, if a candidate saves it only once it is elected, or if `term` returns a cached value.
    fn status(&self) -> String {
        let node = self.node();
        // The course's `get_state` does not read the term and the role atomically.
        let term = node.term();
        if node.is_leader() && node.term() == term {
            self.led_term.save_raft_state(term.to_be_bytes().to_vec());
            return format!("ok leader {term}");
        }
        let led_term = self.led_term.raft_state().first_chunk().copied();
        format!("ok follower {}", led_term.map_or(0, u64::from_be_bytes))
    }

    /// Passes reads through the log too, so that they are linearizable.
    fn propose(&self, request: &str) -> String {
        let id = unique_id();
        let (sender, result) = mpsc::channel();
        self.waiting.lock().unwrap().insert(id, sender);
        let reply = if self.node().start(&format!("{id} {request}")).is_ok() {
            result.recv_timeout(COMMIT_TIMEOUT).unwrap_or_else(|_| "unknown timeout".into())
        } else {
            "fail not-leader".into()
        };
        self.waiting.lock().unwrap().remove(&id);
        reply
    }

    /// Executes an entry, and returns whether a snapshot is due.
    fn apply(&self, store: &mut Store, index: u64, data: &[u8]) -> bool {
        // The course's tests accept a placeholder at index 0, and entries within a snapshot.
        if index <= store.restored {
            return false;
        }
        events::report_apply(index, data);
        // Anything but a command is a no-op of the Raft's own.
        let command: String = labcodec::decode(data).unwrap_or_default();
        if let Some((id, reply)) = store.execute(&command) {
            if let Some(client) = self.waiting.lock().unwrap().remove(&id) {
                let _ = client.send(reply);
            }
        }
        index.checked_rem(self.snapshot_entries) == Some(0)
    }

    /// Locks the node, because the course's tests make one call at a time.
    fn node(&self) -> MutexGuard<'_, Node> {
        self.node.lock().unwrap()
    }
}
