//! Compares what crosses the library's API with its state, so that a wrong value is reported before
//! it does harm. The checks have no side effects.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raft::prelude::*;
use raft::{INVALID_ID, LightReady, StateRole};

/// The property that is violated, and the evidence, which follows the name of the node.
pub type Checked = Result<(), (&'static str, String)>;

macro_rules! require {
    ($condition:expr, $property:literal, $($evidence:tt)+) => {
        if !$condition {
            return Err(($property, format!($($evidence)+)));
        }
    };
}

/// A model of what has crossed the API.
#[derive(Default)]
pub struct Contract {
    /// The state after each `Ready` so far.
    hard_state: HardState,
    soft_state: (u64, StateRole),
    /// What is durable now, and what will be after each numbered `Ready` that is being written.
    durable: Durable,
    writes: VecDeque<(u64, Durable)>,
    /// The snapshots that have arrived since the last `Ready`.
    snapshots: Vec<Snapshot>,
    /// What the messages so far have told the library, by sender and term.
    leaders: BTreeSet<(u64, u64)>,
    acknowledged: BTreeMap<(u64, u64), u64>,
    max_read_index: u64,
}

#[derive(Clone, Copy, Default)]
struct Durable {
    term: u64,
    /// The end of the part of the current log that is durable.
    index: u64,
}

impl Contract {
    pub fn new<S: Storage>(raft: &Raft<S>) -> Contract {
        let durable = Durable { term: raft.term, index: raft.raft_log.last_index() };
        Contract { hard_state: raft.hard_state(), durable, ..Contract::default() }
    }

    pub fn note_message(&mut self, m: &Message) {
        use MessageType::*;
        match m.msg_type {
            MsgAppend | MsgHeartbeat | MsgSnapshot => {
                self.leaders.insert((m.from, m.term));
                self.snapshots.extend(m.snapshot.as_ref().cloned());
            }
            // A rejection that names an entry of the leader's term proves a match too.
            MsgAppendResponse if !m.reject || m.log_term == m.term => {
                let index = self.acknowledged.entry((m.from, m.term)).or_default();
                *index = u64::max(*index, if m.reject { m.reject_hint } else { m.index });
            }
            MsgReadIndexResp => self.max_read_index = self.max_read_index.max(m.index),
            _ => {}
        }
    }

    /// Notes that each `Ready` up to the given number is durable.
    pub fn note_synced(&mut self, number: u64) {
        while let Some(&(_, durable)) = self.writes.front().filter(|write| write.0 <= number) {
            self.durable = durable;
            self.writes.pop_front();
        }
    }

    /// Checks that a `Ready` hands over exactly what has changed since the previous one.
    pub fn check_ready<S: Storage>(&mut self, raft: &Raft<S>, ready: &Ready) -> Checked {
        let before = (self.hard_state.term, self.hard_state.vote);
        self.hard_state = ready.hs().unwrap_or(&self.hard_state).clone();
        self.soft_state = ready.ss().map_or(self.soft_state, |ss| (ss.leader_id, ss.raft_state));
        let (handed, own) = (&self.hard_state, &raft.hard_state());
        require!(
            handed == own,
            "Hard State",
            "has handed over {{{handed:?}}}, but has {{{own:?}}}"
        );
        let (handed, own) = (self.soft_state, (raft.leader_id, raft.state));
        require!(handed == own, "Soft State", "has handed over {handed:?}, but has {own:?}");

        let (entries, own) = (&ready.entries()[..], raft.raft_log.unstable_entries());
        require!(
            entries == own,
            "Log Handover",
            "hands over {entries:?}, but has appended {own:?}"
        );
        let snapshot = Some(ready.snapshot()).filter(|snapshot| !snapshot.is_empty());
        let arrived = std::mem::take(&mut self.snapshots);
        require!(
            snapshot == raft.snap() && snapshot.is_none_or(|snapshot| arrived.contains(snapshot)),
            "Log Handover",
            "hands over the snapshot {{{:?}}}, which is not the one that it has received and accepted",
            ready.snapshot().get_metadata()
        );
        let must_sync =
            snapshot.is_some() || !entries.is_empty() || before != (raft.term, raft.vote);
        require!(
            ready.must_sync() == must_sync,
            "Must Sync",
            "sets must_sync to {} for a Ready with {} entries and the hard state {:?}",
            !must_sync,
            entries.len(),
            ready.hs()
        );

        if must_sync {
            let unchanged = snapshot.map(|snapshot| snapshot.get_metadata().index);
            if let Some(end) = unchanged.or(entries.first().map(|first| first.index - 1)) {
                let pending = self.writes.iter_mut().map(|(_, durable)| durable);
                for durable in pending.chain([&mut self.durable]) {
                    durable.index = durable.index.min(end);
                }
            }
            let durable = Durable { term: raft.term, index: raft.raft_log.last_index() };
            self.writes.push_back((ready.number(), durable));
        }
        ready.messages().iter().try_for_each(|message| self.check_unsynced_message(message))?;
        self.check_committed(raft, ready.committed_entries())
    }

    /// The next `check_ready` compares the commit index.
    pub fn check_light_ready<S: Storage>(&mut self, raft: &Raft<S>, light: &LightReady) -> Checked {
        self.hard_state.commit = light.commit_index().unwrap_or(self.hard_state.commit);
        self.check_committed(raft, light.committed_entries())
    }

    fn check_unsynced_message(&self, m: &Message) -> Checked {
        use MessageType::*;
        let (kind, term) = (m.msg_type, m.term);
        // A pre-vote names a future term.
        let is_durable = term <= self.durable.term
            || matches!(kind, MsgRequestPreVote | MsgRequestPreVoteResponse);
        require!(
            is_durable,
            "Monotone Term",
            "sends messages in term {term} before that term is durable"
        );
        let accepts = |response| kind == response && !m.reject;
        // Index 0, as in the answer to a deposed leader, acknowledges nothing.
        require!(
            !accepts(MsgAppendResponse) || m.index == 0,
            "Log Durability",
            "acknowledges entry {} without waiting for its write",
            m.index
        );
        require!(
            !accepts(MsgRequestVoteResponse),
            "Vote Durability",
            "votes in term {term} without waiting for its write"
        );
        Ok(())
    }

    fn check_committed<S: Storage>(&self, raft: &Raft<S>, entries: &[Entry]) -> Checked {
        let limit = raft.raft_log.committed.min(self.durable.index);
        for &Entry { index, term, .. } in entries {
            require!(
                index <= limit && raft.store().term(index) == Ok(term),
                "Committed Entries",
                "hands over entry {index} of term {term} to apply, which is not in its committed and durable log up to entry {limit}"
            );
        }
        Ok(())
    }

    /// Checks that a read index is not too high. Labrys checks that it is high enough.
    pub fn check_read<S: Storage>(&self, raft: &Raft<S>, read: &ReadState) -> Checked {
        let (index, limit) = (read.index, raft.raft_log.committed.max(self.max_read_index));
        require!(
            crate::decode_id(&read.request_ctx).is_some(),
            "Read Index",
            "answers a read that was never requested"
        );
        require!(
            index <= limit,
            "Read Index",
            "got the read index {index}, but knows of no commit index above {limit}"
        );
        Ok(())
    }

    /// Checks that the library claims no more than it has been told.
    pub fn check_status<S: Storage>(&self, raft: &Raft<S>, applied: u64) -> Checked {
        let (leader, term, log) = (raft.leader_id, raft.term, &raft.raft_log);
        let is_leader = raft.state == StateRole::Leader;
        let is_known = leader == INVALID_ID || self.leaders.contains(&(leader, term));
        require!(
            if is_leader { leader == raft.id } else { is_known },
            "Soft State",
            "names n{leader} as the leader of term {term}, but has no message from it in that term"
        );
        require!(
            log.applied <= applied,
            "Applied Index",
            "counts entry {} as applied, but has applied only entry {applied}",
            log.applied
        );
        let durable = self.durable.index;
        require!(
            log.persisted <= durable,
            "Persisted Index",
            "counts entry {} as persisted, but its log is durable only up to entry {durable}",
            log.persisted
        );
        let limit = |id| {
            if id == raft.id {
                durable
            } else {
                self.acknowledged.get(&(id, term)).copied().unwrap_or(0)
            }
        };
        // The peers are in hash table order.
        let peers = raft.prs().iter().map(|(id, progress)| (*id, progress.matched, limit(*id)));
        match peers.filter(|(_, matched, limit)| is_leader && matched > limit).min() {
            Some((id, matched, limit)) => Err((
                "Progress",
                format!(
                    "has the match index {matched} for n{id}, which has acknowledged only entry {limit}"
                ),
            )),
            None => Ok(()),
        }
    }
}

/// Checks that a log that ended at `last` has grown by exactly the proposal, or not at all if that was
/// dropped. A refused configuration change becomes an empty entry.
pub fn check_proposal<S: Storage>(raft: &Raft<S>, last: u64, accepted: Option<&Entry>) -> Checked {
    let (added, expected) = (raft.raft_log.last_index() - last, u64::from(accepted.is_some()));
    require!(
        added == expected,
        "Proposals",
        "appends {added} entries for {expected} accepted proposals"
    );
    if let (Some(proposal), Some(entry)) = (accepted, raft.raft_log.unstable_entries().last()) {
        let contents = Entry { index: 0, term: 0, ..entry.clone() };
        let is_refused =
            proposal.entry_type != EntryType::EntryNormal && contents == Entry::default();
        require!(
            contents == *proposal || is_refused,
            "Proposals",
            "appends entry {}, which differs from the proposal",
            entry.index
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests;
