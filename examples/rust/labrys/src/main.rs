//! This adapter connects `example_raft` to the Labrys simulator.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use example_raft::{Body, Entry, EntryId, Message, Raft, Role, Write};
use labrys::{Env, Event, Input, Position, Reply, Store, Summary, Vote, hash, join_records};
use nanoserde::{DeBin, SerBin};

const TICK_TIMER: u32 = 0;
const TICK_INTERVAL: Duration = Duration::from_millis(30);

struct Node {
    env: Arc<Env>,
    raft: Raft,
    store: Store,
    /// The IDs of the requests that this node has proposed.
    pending: BTreeSet<u64>,
}

fn main() -> std::io::Result<()> {
    labrys::serve::<Node>()
}

impl labrys::Node for Node {
    const FEATURES: &str = "state log apply messages";

    fn start(env: Arc<Env>) -> Node {
        let writes = env.recover_records("log").into_iter().map(decode);
        let raft = Raft::new(env.id, &env.voters, env.seed, writes);
        env.set_timer(TICK_TIMER, TICK_INTERVAL);
        let node = Node { env, raft, store: Store::default(), pending: BTreeSet::new() };
        node.raft.log().iter().for_each(|entry| node.report_entry(entry));
        node.report_state();
        node
    }

    fn handle(&mut self, input: Input) {
        match input {
            Input::Timer(_) => {
                self.env.set_timer(TICK_TIMER, TICK_INTERVAL);
                self.raft.tick();
            }
            Input::Message { from, data } => self.raft.step(from, decode(&data)),
            Input::Request { id, command } => {
                if self.raft.propose((id, command).serialize_bin()) {
                    self.pending.insert(id);
                } else {
                    self.env.reply(id, Reply::Redirect(self.raft.leader));
                }
            }
            _ => unreachable!("unexpected input {input:?}"),
        }
        self.advance();
    }
}

impl Node {
    fn advance(&mut self) {
        let ready = self.raft.ready();
        for write in &ready.writes {
            if let Write::Entry(entry) = write {
                self.report_entry(entry);
            }
            self.env.append("log", &join_records([write.serialize_bin()]));
        }
        if !ready.writes.is_empty() {
            self.env.fsync();
        }
        self.report_state();
        for (to, message) in &ready.messages {
            self.env.send(*to, &message.serialize_bin(), summarize(message));
        }
        ready.committed.iter().for_each(|entry| self.apply(entry));
    }

    fn apply(&mut self, entry: &Entry) {
        self.env.report(Event::Apply { index: entry.id.index, hash: hash(&entry.command) });
        if !entry.command.is_empty() {
            let (id, command): (u64, String) = decode(&entry.command);
            let result = self.store.apply(&command);
            if self.pending.remove(&id) {
                self.env.reply(id, Reply::Ok(result));
            }
        }
    }

    fn report_entry(&self, entry: &Entry) {
        self.env.report(Event::Entry { at: position(entry.id), hash: hash(&entry.command) });
    }

    fn report_state(&self) {
        self.env.report(Event::State {
            term: self.raft.term,
            vote: self.raft.vote.map_or(Vote::None, Vote::For),
            role: match self.raft.role {
                Role::Follower => labrys::Role::Follower,
                Role::Candidate => labrys::Role::Candidate,
                Role::Leader => labrys::Role::Leader,
            },
            commit: Some(self.raft.commit),
        });
    }
}

fn summarize(message: &Message) -> Summary {
    let term = message.term;
    match message.body {
        Body::RequestVote { last } => Summary::VoteRequest { term, last: position(last) },
        Body::Vote { granted } => Summary::VoteResponse { term, granted },
        Body::Append { previous, .. } => {
            Summary::AppendRequest { term, previous: Some(position(previous)) }
        }
        Body::Accepted { matched } => Summary::AppendResponse { term, matched: Some(matched) },
        Body::Rejected { .. } => Summary::AppendResponse { term, matched: None },
    }
}

fn position(EntryId { term, index }: EntryId) -> Position {
    Position { index, term }
}

fn decode<T: DeBin>(data: &[u8]) -> T {
    T::deserialize_bin(data).expect("the simulator does not corrupt data")
}

/// Runs the files that `labrys keep` has written to `testdata/labrys`.
#[test]
fn regressions() {
    labrys::replay("labrys.yaml");
}
