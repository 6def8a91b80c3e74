//! Checks the values that the library stores and returns against what it has stored and applied.

use std::collections::{BTreeMap, BTreeSet};

use openraft::EntryPayload;

use crate::report::position;
use crate::{Entry, LogId, Membership, Metrics, Response, Vote, term_of};

/// The error is the violated property, and what the node did.
pub type Checked = Result<(), (&'static str, String)>;

macro_rules! require {
    ($condition:expr, $property:literal, $($evidence:tt)+) => {
        let holds: bool = $condition;
        if !holds {
            return Err(($property, format!($($evidence)+)));
        }
    };
}

/// An index and a term, as in reports.
type Id = (u64, u64);

fn id(log_id: impl Into<Option<LogId>>) -> Id {
    let at = position(log_id);
    (at.index, at.term)
}

/// What a node has recovered, and what the library has done since.
#[derive(Default)]
pub struct Contract {
    vote: Option<Vote>,
    synced_vote: Option<Vote>,
    /// The term at each index of the log, including the purged ones.
    terms: BTreeMap<u64, u64>,
    snapshots: BTreeSet<Id>,
    /// The last indexes that were purged, committed, and synced by the state machine.
    purged: u64,
    committed: u64,
    persisted: u64,
    applied: Id,
    results: BTreeMap<Id, (Entry, String)>,
    /// The requests that were ever appended, and those whose error promises that they never are.
    appended: BTreeSet<u64>,
    refused: BTreeSet<u64>,
}

impl Contract {
    pub fn recover(&mut self, vote: Option<Vote>, committed: Option<LogId>, purged: Option<LogId>) {
        (self.vote, self.synced_vote) = (vote, vote);
        (self.committed, self.purged) = (id(committed).0, id(purged).0);
        self.terms.extend([id(purged)]);
    }

    pub fn save_vote(&mut self, vote: Vote) -> Checked {
        let old = self.vote.replace(vote);
        require!(Some(vote) >= old, "Hard State", "replaced its vote {} with {vote}", old.unwrap());
        Ok(())
    }

    pub fn sync_vote(&mut self) {
        self.synced_vote = self.vote;
    }

    /// Checks a vote that the node has granted, or under which it has accepted entries.
    pub fn accept(&self, vote: Vote) -> Checked {
        let is_synced = Some(vote) <= self.synced_vote;
        require!(is_synced, "Hard State", "accepted the vote {vote}, but has not synced it");
        Ok(())
    }

    pub fn append(&mut self, entry: &Entry) -> Checked {
        self.terms.extend([id(entry.log_id)]);
        let EntryPayload::Normal(command) = &entry.payload else { return Ok(()) };
        self.appended.insert(command.request);
        self.check_refusal(command.request)
    }

    /// Notes the removal of all entries after the first `count`.
    pub fn truncate(&mut self, count: u64) {
        self.terms.split_off(&(count + 1));
    }

    /// Checks a purge. If it `is_early`, it may precede the installation of its snapshot.
    pub fn purge(&mut self, last: LogId, is_early: bool) -> Checked {
        let (index, persisted) = (id(last).0, self.persisted);
        let old = std::mem::replace(&mut self.purged, index);
        require!(index >= old, "Log Compaction", "purged up to entry {index} after entry {old}");
        if is_early {
            return Ok(());
        }
        require!(
            index <= persisted,
            "Log Compaction",
            "purged up to entry {index}, but has synced its state only up to entry {persisted}"
        );
        self.check_stored("purged", Some(last))
    }

    pub fn commit(&mut self, last: Option<LogId>) -> Checked {
        let index = id(last).0;
        let old = std::mem::replace(&mut self.committed, index);
        require!(
            index >= old,
            "Monotone Commit Index",
            "saved the commit index {index} after {old}"
        );
        self.check_stored("committed", last)
    }

    pub fn apply(&mut self, entry: Entry, result: &str) -> Checked {
        let (log_id, committed) = (entry.log_id, self.committed);
        let index = id(log_id).0;
        self.applied = id(log_id);
        self.results.insert(id(log_id), (entry, result.into()));
        require!(index <= committed, "Commitment", "applied entry {index}, but saved {committed}");
        self.check_stored("applied", Some(log_id))
    }

    /// Notes a snapshot that was built, installed or recovered.
    pub fn snapshot(&mut self, last: Option<LogId>) {
        self.snapshots.insert(id(last));
        self.applied = self.applied.max(id(last));
    }

    pub fn persist(&mut self, last: Option<LogId>) {
        self.persisted = self.persisted.max(id(last).0);
    }

    /// Checks that a response is that of an applied entry, and that this entry is the requested one.
    pub fn respond(&self, response: &Response, is_requested: impl Fn(&Entry) -> bool) -> Checked {
        let is_correct = self.results.get(&id(response.log_id)).is_some_and(|(entry, result)| {
            is_requested(entry)
                && *result == response.data
                && membership_of(entry) == response.membership.as_ref()
        });
        require!(
            is_correct,
            "Write Result",
            "did not apply a request as it answered: {response:?}"
        );
        Ok(())
    }

    pub fn refuse(&mut self, request: u64) -> Checked {
        self.refused.insert(request);
        self.check_refusal(request)
    }

    /// Returns the lowest index and term of the read log ID, for a read that starts now.
    pub fn read_floor(&self) -> Id {
        (self.committed, self.vote.map_or(0, term_of))
    }

    /// Checks a read log ID, and that the read has waited for it. An entry of a later term also ends
    /// the wait, and a relaxed read waits only for the first entry of the term.
    pub fn read(&self, floor: Id, read: Option<LogId>, is_relaxed: bool) -> Checked {
        let ((index, term), (min_index, min_term)) = (id(read), floor);
        let (applied, applied_term) = self.applied;
        let has_waited =
            applied >= index || applied_term > term || is_relaxed && applied_term == term;
        require!(
            index >= min_index && term >= min_term && has_waited,
            "Read Index",
            "confirmed a read at entry {index} of term {term}, which began with the commit index \
             {min_index} in term {min_term}, and ended with the applied index {applied}"
        );
        Ok(())
    }

    /// Checks the metrics that may lag behind the storage, but never lead it.
    pub fn metrics(&self, metrics: &Metrics) -> Checked {
        let vote = metrics.vote;
        // The library does not store the votes of term 0.
        let is_synced = term_of(vote) == 0 || Some(vote) <= self.synced_vote;
        require!(is_synced, "Metrics", "shows the vote {vote}, but has not synced it");
        let last_snapshot = self.snapshots.last().map_or(0, |last| last.0);
        for (name, shown, max) in [
            ("last_applied", metrics.last_applied, self.applied.0),
            ("snapshot", metrics.snapshot, last_snapshot),
            ("purged", metrics.purged, self.purged),
        ] {
            let index = id(shown).0;
            require!(index <= max, "Metrics", "shows {name} at entry {index}, but is at {max}");
        }
        self.check_stored("shows as applied", metrics.last_applied)?;
        self.check_stored("shows a snapshot at", metrics.snapshot)
    }

    fn check_stored(&self, action: &str, log_id: Option<LogId>) -> Checked {
        let (index, term) = id(log_id);
        let is_stored =
            self.terms.get(&index) == Some(&term) || self.snapshots.contains(&(index, term));
        require!(
            is_stored || log_id.is_none(),
            "Log ID",
            "{action} entry {index} of term {term}, which it has not stored"
        );
        Ok(())
    }

    fn check_refusal(&self, request: u64) -> Checked {
        let is_both = self.appended.contains(&request) && self.refused.contains(&request);
        require!(!is_both, "Write Result", "both appended and refused the request {request}");
        Ok(())
    }
}

pub fn membership_of(entry: &Entry) -> Option<&Membership> {
    match &entry.payload {
        EntryPayload::Membership(membership) => Some(membership),
        _ => None,
    }
}

/// Checks that the last log ID and the membership of a snapshot are those in its data.
pub fn check_snapshot<T: PartialEq + std::fmt::Debug>(meta: T, data: T) -> Checked {
    require!(meta == data, "State Machine Safety", "installed a snapshot of {data:?} as {meta:?}");
    Ok(())
}

#[cfg(all(test, not(feature = "v0_9")))]
mod tests;
