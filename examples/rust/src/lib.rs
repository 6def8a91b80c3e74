//! Raft's leader election and log replication, without snapshots or membership changes. It does no
//! I/O: after each call of `tick`, `step` or `propose`, handle the node's [`Ready`].

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use nanoserde::{DeBin, SerBin};

const MIN_ELECTION_TICKS: u64 = 5;
const MAX_BATCH: usize = 64;

/// Identifies an entry. Of two logs, the one with the greater last ID is more up to date.
#[derive(Clone, Copy, Default, PartialEq, PartialOrd, SerBin, DeBin)]
pub struct EntryId {
    pub term: u64,
    pub index: u64,
}

/// A log entry. The first one of each term has no command.
#[derive(Clone, Default, SerBin, DeBin)]
pub struct Entry {
    pub id: EntryId,
    pub command: Vec<u8>,
}

#[derive(SerBin, DeBin)]
pub struct Message {
    pub term: u64,
    pub body: Body,
}

#[derive(SerBin, DeBin)]
pub enum Body {
    RequestVote { last: EntryId },
    Vote { granted: bool },
    Append { previous: EntryId, entries: Vec<Entry>, commit: u64 },
    Accepted { matched: u64 },
    Rejected { commit: u64 },
}

/// A change of the durable state.
#[derive(SerBin, DeBin)]
pub enum Write {
    /// The term, and the vote in it.
    Vote(u64, Option<u64>),
    /// Replaces the log from the index of this entry on.
    Entry(Entry),
}

/// What the caller must do, in this order: sync the writes, send, and apply.
#[derive(Default)]
pub struct Ready {
    pub writes: Vec<Write>,
    pub messages: Vec<(u64, Message)>,
    pub committed: Vec<Entry>,
}

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

/// A member of a cluster. Its public fields are read-only.
#[derive(Default)]
pub struct Raft {
    pub role: Role,
    pub term: u64,
    pub vote: Option<u64>,
    pub leader: Option<u64>,
    pub commit: u64,
    id: u64,
    peers: Vec<u64>,
    seed: u64,
    /// Starts with a placeholder for index 0.
    log: Vec<Entry>,
    idle_ticks: u64,
    votes: BTreeSet<u64>,
    sent: BTreeMap<u64, u64>,
    matched: BTreeMap<u64, u64>,
    ready: Ready,
}

impl Raft {
    /// Starts a node with the writes that it has synced before.
    pub fn new(id: u64, voters: &[u64], seed: u64, writes: impl Iterator<Item = Write>) -> Raft {
        let peers = voters.iter().copied().filter(|&voter| voter != id).collect();
        let mut raft = Raft { id, peers, seed, log: vec![Entry::default()], ..Raft::default() };
        writes.for_each(|write| raft.save(write));
        Raft { ready: Ready::default(), ..raft }
    }

    pub fn log(&self) -> &[Entry] {
        &self.log[1..]
    }

    /// Returns the work since its last call.
    pub fn ready(&mut self) -> Ready {
        std::mem::take(&mut self.ready)
    }

    /// Advances time by one heartbeat interval. An election timeout is 5 to 10 ticks.
    pub fn tick(&mut self) {
        if self.role == Role::Leader {
            return self.replicate();
        }
        let mut random = DefaultHasher::new();
        (self.seed, self.term).hash(&mut random);
        self.idle_ticks += 1;
        if self.idle_ticks >= MIN_ELECTION_TICKS + random.finish() % (MIN_ELECTION_TICKS + 1) {
            self.campaign();
        }
    }

    /// Appends a command to the log. Returns false if the node is not the leader.
    pub fn propose(&mut self, command: Vec<u8>) -> bool {
        if self.role != Role::Leader {
            return false;
        }
        let id = EntryId { term: self.term, index: self.last().index + 1 };
        self.save(Write::Entry(Entry { id, command }));
        self.replicate();
        self.commit_replicated();
        true
    }

    /// Handles a message.
    pub fn step(&mut self, from: u64, Message { term, body }: Message) {
        if term > self.term {
            (self.role, self.leader) = (Role::Follower, None);
            self.save(Write::Vote(term, None));
        }
        match (body, self.role) {
            (Body::RequestVote { .. }, _) if term < self.term => {
                self.send(from, Body::Vote { granted: false })
            }
            (Body::Append { .. }, _) if term < self.term => self.reject(from),
            _ if term < self.term => {}
            (Body::RequestVote { last }, _) => self.on_request_vote(from, last),
            (Body::Vote { granted: true }, Role::Candidate) => self.count_vote(from),
            (Body::Append { previous, entries, commit }, _) => {
                self.on_append(from, previous, entries, commit)
            }
            (Body::Accepted { matched }, Role::Leader) => {
                self.matched.insert(from, matched.max(self.matched[&from]));
                self.commit_replicated();
            }
            (Body::Rejected { commit }, Role::Leader) => {
                self.sent.insert(from, commit.max(self.matched[&from]));
            }
            _ => {}
        }
    }

    fn campaign(&mut self) {
        (self.role, self.leader, self.idle_ticks) = (Role::Candidate, None, 0);
        self.save(Write::Vote(self.term + 1, Some(self.id)));
        for peer in self.peers.clone() {
            self.send(peer, Body::RequestVote { last: self.last() });
        }
        self.votes.clear();
        self.count_vote(self.id);
    }

    fn on_request_vote(&mut self, candidate: u64, last: EntryId) {
        let is_up_to_date = last >= self.last();
        let granted = is_up_to_date && self.vote.is_none_or(|vote| vote == candidate);
        if granted {
            self.idle_ticks = 0;
            self.save(Write::Vote(self.term, Some(candidate)));
        }
        self.send(candidate, Body::Vote { granted });
    }

    fn count_vote(&mut self, voter: u64) {
        self.votes.insert(voter);
        if self.votes.len() >= self.quorum() {
            (self.role, self.leader) = (Role::Leader, Some(self.id));
            self.sent = self.peers.iter().map(|&peer| (peer, self.last().index)).collect();
            self.matched = self.peers.iter().map(|&peer| (peer, 0)).collect();
            self.propose(Vec::new());
        }
    }

    fn replicate(&mut self) {
        for (peer, sent) in self.sent.clone() {
            let tail = &self.log[sent as usize..];
            let entries: Vec<_> = tail[1..].iter().take(MAX_BATCH).cloned().collect();
            self.sent.insert(peer, sent + entries.len() as u64);
            self.send(peer, Body::Append { previous: tail[0].id, entries, commit: self.commit });
        }
    }

    fn on_append(&mut self, leader: u64, previous: EntryId, entries: Vec<Entry>, commit: u64) {
        (self.role, self.leader, self.idle_ticks) = (Role::Follower, Some(leader), 0);
        if !self.contains(previous) {
            return self.reject(leader);
        }
        let matched = previous.index + entries.len() as u64;
        for entry in entries {
            if !self.contains(entry.id) {
                self.save(Write::Entry(entry));
            }
        }
        self.commit_to(commit.min(matched));
        self.send(leader, Body::Accepted { matched });
    }

    fn commit_replicated(&mut self) {
        let mut indexes: Vec<_> = self.matched.values().copied().collect();
        indexes.push(self.last().index);
        indexes.sort();
        let index = indexes[indexes.len() - self.quorum()];
        if self.contains(EntryId { term: self.term, index }) {
            self.commit_to(index);
        }
    }

    fn commit_to(&mut self, index: u64) {
        while self.commit < index {
            self.commit += 1;
            self.ready.committed.push(self.log[self.commit as usize].clone());
        }
    }

    fn save(&mut self, write: Write) {
        match &write {
            Write::Vote(term, vote) => (self.term, self.vote) = (*term, *vote),
            Write::Entry(entry) => {
                self.log.truncate(entry.id.index as usize);
                self.log.push(entry.clone());
            }
        }
        self.ready.writes.push(write);
    }

    fn reject(&mut self, leader: u64) {
        self.send(leader, Body::Rejected { commit: self.commit });
    }

    fn send(&mut self, to: u64, body: Body) {
        self.ready.messages.push((to, Message { term: self.term, body }));
    }

    fn contains(&self, id: EntryId) -> bool {
        self.log.get(id.index as usize).is_some_and(|entry| entry.id == id)
    }

    fn last(&self) -> EntryId {
        self.log[self.log.len() - 1].id
    }

    fn quorum(&self) -> usize {
        let voters = self.peers.len() + 1;
        voters / 2 + 1
    }
}
