//! Turns the library's state and messages into events.

use std::collections::BTreeMap;
use std::sync::Arc;

use labrys::{Env, Event, Position, Role, Summary, Vote};
use protobuf::Message as _;
use raft::prelude::*;
use raft::{INVALID_INDEX, StateRole};

use crate::decode_id;
use crate::storage::Log;

/// What has been reported so far. A `Ready` comes too late for that, as it may cover several steps.
#[derive(Default)]
pub struct Reporter {
    env: Arc<Env>,
    state: Option<(HardState, StateRole)>,
    snapshot: u64,
    /// The terms of the entries after the snapshot.
    terms: BTreeMap<u64, u64>,
}

impl Reporter {
    /// Reports what a node has recovered.
    pub fn new(env: Arc<Env>, log: &Log) -> Reporter {
        let mut reporter = Reporter { env: env.clone(), ..Reporter::default() };
        let last = log.last_in_snapshot();
        reporter.snapshot(last);
        reporter.entries(&log.entries[(last.index - log.base.index) as usize..]);
        env.report(Event::Restore(last.index));
        reporter
    }

    /// Reports what has changed, and returns whether that includes the term or the role.
    pub fn observe(&mut self, raft: &Raft<Log>) -> bool {
        if let Some(last) = raft.snap().map(Snapshot::get_metadata)
            && last.index > self.snapshot
        {
            self.snapshot(Position { index: last.index, term: last.term });
            voters(&self.env, raft);
        }
        self.entries(raft.raft_log.unstable_entries());
        let end = raft.raft_log.last_index() + 1;
        if !self.terms.split_off(&end).is_empty() {
            self.env.report(Event::Truncate(end));
        }

        let before = self.state.replace((raft.hard_state(), raft.state));
        if before != self.state {
            let role = match raft.state {
                StateRole::Follower => Role::Follower,
                StateRole::PreCandidate => Role::PreCandidate,
                StateRole::Candidate => Role::Candidate,
                StateRole::Leader => Role::Leader,
            };
            let vote =
                if raft.vote == raft::INVALID_ID { Vote::None } else { Vote::For(raft.vote) };
            let commit = Some(raft.raft_log.committed);
            self.env.report(Event::State { term: raft.term, vote, role, commit });
        }
        before.is_none_or(|(state, role)| (state.term, role) != (raft.term, raft.state))
    }

    pub fn snapshot(&mut self, last: Position) {
        if self.terms.get(&last.index) != Some(&last.term) {
            self.terms.clear();
        }
        self.terms = self.terms.split_off(&(last.index + 1));
        self.snapshot = last.index;
        self.env.report(Event::Snapshot(last));
    }

    fn entries(&mut self, entries: &[Entry]) {
        for entry in entries {
            let (index, term) = (entry.index, entry.term);
            if self.terms.get(&index) != Some(&term) {
                self.terms.split_off(&index);
                self.terms.insert(index, term);
                self.env.report(Event::Entry { at: Position { index, term }, hash: hash(entry) });
                if entry.entry_type != EntryType::EntryNormal {
                    self.env.report(Event::Config { index, voters: &[], outgoing: &[] });
                }
            }
        }
    }
}

/// Reports the voters that the library counts, which may not be those that it was given.
pub fn voters(env: &Env, raft: &Raft<Log>) {
    let config = raft.prs().conf().to_conf_state();
    env.report(Event::Voters { voters: &config.voters, outgoing: &config.voters_outgoing });
}

pub fn hash(entry: &Entry) -> u64 {
    labrys::hash(&[&entry.data[..], &entry.context, &[entry.entry_type as u8]].concat())
}

pub fn send(env: &Env, message: &Message) {
    env.report(Event::Fields(&describe(message)));
    env.send(message.to, &message.write_to_bytes().unwrap(), summarize(message));
}

/// Returns the type of a message, and the fields that its summary lacks.
fn describe(m: &Message) -> String {
    let read = |context| decode_id(context).map_or(String::new(), |id| format!(" read:{id}"));
    let fields = match (m.msg_type, m.get_entries()) {
        (MessageType::MsgReadIndex | MessageType::MsgReadIndexResp, [entry]) => {
            format!(" index:{}{}", m.index, read(&entry.data))
        }
        (_, [only]) => format!(" entries:{}", only.index),
        (_, [first, .., last]) => format!(" entries:{}..{}", first.index, last.index),
        (_, []) => read(&m.context),
    };
    format!("{:?}{{commit:{}{fields}}}", m.msg_type, m.commit)
}

fn summarize(m: &Message) -> Summary {
    use MessageType::*;
    let (term, granted, last) = (m.term, !m.reject, Position { index: m.index, term: m.log_term });
    match m.msg_type {
        MsgRequestPreVote => Summary::PreVoteRequest { term, last },
        MsgRequestPreVoteResponse => Summary::PreVoteResponse { term, granted },
        MsgRequestVote => Summary::VoteRequest { term, last },
        MsgRequestVoteResponse => Summary::VoteResponse { term, granted },
        MsgAppend => Summary::AppendRequest { term, previous: Some(last) },
        MsgHeartbeat => Summary::AppendRequest { term, previous: None },
        // A request for a snapshot is sent as a rejection, but may prove a match.
        MsgAppendResponse if m.request_snapshot != INVALID_INDEX && m.log_term == term => {
            Summary::AppendResponse { term, matched: Some(m.reject_hint) }
        }
        MsgAppendResponse | MsgHeartbeatResponse => {
            Summary::AppendResponse { term, matched: granted.then_some(m.index) }
        }
        MsgSnapshot => {
            let at = m.get_snapshot().get_metadata();
            Summary::SnapshotRequest { term, last: Position { index: at.index, term: at.term } }
        }
        MsgTimeoutNow => Summary::TimeoutNow { term },
        _ => Summary::Other,
    }
}
