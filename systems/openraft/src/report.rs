//! Derives events from the library's calls to its storage. It makes those in order and before it
//! acts on them, whereas its metrics come late.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use labrys::tokio::Context;
use labrys::{Event, Position, Role};
use openraft::EntryPayload;

use crate::{Entry, LogId, Members, Vote, encode, term_of, voted_for};

/// One set of voters, or the old and the new one.
type Voters = Vec<BTreeSet<u64>>;

/// Returns the Raft term of the leader that created an entry. Where several nodes may lead one term,
/// in the order of their IDs, each of them gets a term of its own.
fn term(LogId { leader_id: leader, .. }: LogId) -> u64 {
    #[cfg(not(feature = "one"))]
    return if leader.term == 0 { 0 } else { 100 * leader.term + leader.node_id };
    #[cfg(feature = "one")]
    leader.term
}

/// Converts a log ID, whose indexes start at 0.
pub fn position(id: impl Into<Option<LogId>>) -> Position {
    id.into().map(|id| Position { index: id.index + 1, term: term(id) }).unwrap_or_default()
}

pub fn hash(entry: &Entry) -> u64 {
    labrys::hash(&encode(&entry.payload))
}

pub struct Reporter {
    context: Arc<Context>,
    vote: Vote,
    has_stepped_down: bool,
    commit: u64,
    sent_commit: u64,
    snapshot: u64,
    /// The configurations in the log, by index.
    configs: BTreeMap<u64, Voters>,
}

impl Reporter {
    pub fn new(context: Arc<Context>) -> Reporter {
        let (vote, configs) = (Vote::new(0, 0), BTreeMap::new());
        Reporter {
            context,
            vote,
            has_stepped_down: false,
            commit: 0,
            sent_commit: 0,
            snapshot: 0,
            configs,
        }
    }

    /// Notes the recovered state, which [`Reporter::restore`] reports.
    pub fn recover(&mut self, vote: Option<Vote>, committed: Option<LogId>) {
        (self.vote, self.commit) = (vote.unwrap_or(self.vote), position(committed).index);
        // Since 0.10, a restarted leader does not resume its term.
        self.has_stepped_down = !cfg!(feature = "v0_9");
    }

    pub fn entry(&mut self, entry: &Entry) {
        let at = position(entry.log_id);
        self.context.report(Event::Entry { at, hash: hash(entry) });
        if let EntryPayload::Membership(members) = &entry.payload {
            let sets = members.get_joint_config();
            // Two of three sets are necessary for a quorum, but say too little about overlaps.
            let [voters, outgoing] = if sets.len() > 2 {
                println!(
                    "entry {} has the voters {sets:?}; reports show the last two sets",
                    at.index
                );
                Default::default()
            } else {
                lists(sets)
            };
            self.context.report(Event::Config {
                index: at.index,
                voters: &voters,
                outgoing: &outgoing,
            });
            self.configs.insert(at.index, members.get_joint_config().clone());
            self.voters();
        }
    }

    pub fn truncate(&mut self, index: u64) {
        self.context.report(Event::Truncate(index));
        if !self.configs.split_off(&index).is_empty() {
            self.voters();
        }
    }

    /// For Labrys, a snapshot and the removal of its entries are one event: whichever comes first.
    pub fn snapshot(&mut self, last: Position) {
        if last.index > self.snapshot {
            self.snapshot = last.index;
            self.context.report(Event::Snapshot(last));
        }
    }

    /// Reports that the state machine was recovered from the disk, or replaced by a snapshot.
    pub fn restore(&mut self, last: Position, members: &Members) {
        self.snapshot(last);
        if members.log_id().is_some() {
            self.configs.insert(last.index, members.membership().get_joint_config().clone());
            self.voters();
        }
        self.commit(self.commit.max(last.index));
        self.context.report(Event::Restore(last.index));
    }

    pub fn vote(&mut self, vote: Vote) {
        (self.vote, self.has_stepped_down) = (vote, false);
        self.state();
    }

    pub fn commit(&mut self, index: u64) {
        self.commit = index.max(self.sent_commit);
        self.state();
    }

    /// A leader may send its commit index before it passes that to the storage.
    #[cfg(not(feature = "v0_9"))]
    pub fn send_commit(&mut self, vote: Vote, index: u64) {
        if vote == self.vote && index > self.commit {
            self.sent_commit = index;
            self.commit(index);
        }
    }

    /// A leader that has removed itself keeps its vote.
    pub fn step_down(&mut self, vote: Vote) {
        if self.vote == vote && !self.has_stepped_down {
            self.has_stepped_down = true;
            self.state();
        }
    }

    /// Compares the voters that the library uses with the last configuration that it has stored.
    pub fn check_voters(&self, vote: Vote, members: &Members) {
        let used = members.membership().get_joint_config();
        if let Some((index, stored)) = self.configs.last_key_value()
            && vote == self.vote
            && used != stored
        {
            let evidence = &format!(
                "n{} counts the voters {used:?}, but has stored {stored:?} as of entry {index}",
                self.context.id
            );
            self.context.report(Event::Violation { property: "Current Voters", evidence });
        }
    }

    /// Checks that the library leaves no hole in the stored log, which a snapshot would hide until
    /// the next restart.
    pub fn check_contiguous(&self, last: Option<LogId>, appended: LogId) {
        let (id, last, next) = (self.context.id, position(last).index, position(appended).index);
        if next > last + 1 && next <= self.snapshot + 1 {
            let evidence =
                &format!("n{id} appended entry {next} to a log that ends at entry {last}");
            self.context.report(Event::Violation { property: "Contiguous Log", evidence });
        }
    }

    fn voters(&self) {
        if let Some(latest) = self.configs.values().next_back() {
            let [voters, outgoing] = lists(latest);
            self.context.report(Event::Voters { voters: &voters, outgoing: &outgoing });
        }
    }

    fn state(&self) {
        let voted_for = voted_for(self.vote).filter(|&node| node != 0);
        let role = match voted_for == Some(self.context.id) && !self.has_stepped_down {
            true if self.vote.committed => Role::Leader,
            true => Role::Candidate,
            false => Role::Follower,
        };
        // A follower stores its leader in place of its own vote.
        let vote = match voted_for {
            Some(_) if self.vote.committed && role == Role::Follower => labrys::Vote::Unknown,
            node => node.map_or(labrys::Vote::None, labrys::Vote::For),
        };
        self.context.report(Event::State {
            term: term_of(self.vote),
            vote,
            role,
            commit: Some(self.commit),
        });
    }
}

/// Returns the new and the outgoing voters.
fn lists(voters: &Voters) -> [Vec<u64>; 2] {
    let mut sets = voters.iter().rev();
    std::array::from_fn(|_| sets.next().into_iter().flatten().copied().collect())
}
