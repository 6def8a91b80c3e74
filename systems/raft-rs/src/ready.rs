//! Handles each `Ready`: sends its messages, writes its entries, and applies what is committed.

use labrys::{Event, Position, Reply};
use raft::prelude::*;

use crate::{APPLY_TIMER, Node, Proposal, decode_id, report};

/// A `Ready` whose writes, or earlier ones, are not durable yet.
pub struct Write {
    number: u64,
    must_sync: bool,
    last: Position,
    messages: Vec<Message>,
}

impl Node {
    /// Handles everything that the library has ready, in the order that it documents.
    pub fn process(&mut self) {
        while self.raw.has_ready() {
            let mut ready = self.raw.ready();
            self.check_ready(&ready);
            let mut messages = ready.take_messages();
            if self.settings.send_before_sync {
                messages.extend(ready.take_persisted_messages());
            }
            self.send(messages);

            self.raw.mut_store().save(&ready);
            if !ready.snapshot().is_empty() {
                self.unapplied.clear();
                self.env.report(Event::Restore(self.raw.store().applied.index));
            }
            self.unapplied.extend(ready.take_committed_entries());
            for state in ready.take_read_states() {
                if let Some(read) =
                    decode_id(&state.request_ctx).and_then(|id| self.reads.get_mut(&id))
                {
                    read.index.get_or_insert(state.index);
                }
                self.report(self.contract.check_read(&self.raw.raft, &state));
            }
            if self.settings.async_writes {
                self.start_write(ready);
            } else {
                self.await_write(ready);
            }
            if self.settings.apply_delay.is_zero() || self.unapplied.is_empty() {
                self.apply();
            } else {
                self.schedule(APPLY_TIMER, self.settings.apply_delay);
            }
        }
        self.check_ready(&Ready::default()); // No change may be left.
    }

    fn check_ready(&mut self, ready: &Ready) {
        let verdict = self.contract.check_ready(&self.raw.raft, ready);
        self.report(verdict);
    }

    fn await_write(&mut self, mut ready: Ready) {
        if ready.must_sync() {
            self.env.fsync();
            self.env.report(Event::Durable(self.raw.store().last()));
        }
        self.send(ready.take_persisted_messages());
        self.contract.note_synced(ready.number());
        let mut light = self.raw.advance_append(ready);
        self.observe();
        let verdict = self.contract.check_light_ready(&self.raw.raft, &light);
        self.report(verdict);
        if let Some(commit) = light.commit_index() {
            self.raw.mut_store().hard_state.commit = commit; // Written with the next record.
        }
        self.unapplied.extend(light.take_committed_entries());
        self.send(light.take_messages());
    }

    fn start_write(&mut self, mut ready: Ready) {
        let (number, must_sync) = (ready.number(), ready.must_sync());
        let (last, messages) = (self.raw.store().last(), ready.take_persisted_messages());
        self.writes.push_back(Write { number, must_sync, last, messages });
        self.raw.advance_append_async(ready);
        if must_sync {
            self.env.sync(number);
        } else {
            self.complete_writes(0);
        }
    }

    /// Completes each `Ready` up to the given number, and the next ones that need no sync.
    pub fn complete_writes(&mut self, number: u64) {
        while self.writes.front().is_some_and(|next| next.number <= number || !next.must_sync)
            && let Some(write) = self.writes.pop_front()
        {
            if write.must_sync {
                self.env.report(Event::Durable(write.last));
            }
            self.contract.note_synced(write.number);
            self.raw.on_persist_ready(write.number);
            self.observe();
            self.send(write.messages);
        }
        self.advance_apply();
    }

    pub fn apply(&mut self) {
        if self.raw.snap().is_some() {
            return; // The library already uses the configuration of a later snapshot.
        }
        while let Some(entry) = self.unapplied.pop_front() {
            self.apply_entry(&entry);
            // `apply_conf_change` may ask for a snapshot, which still has the old configuration.
            let applied = &mut self.raw.mut_store().applied;
            (applied.index, applied.term) = (entry.index, entry.term);
        }
        self.advance_apply();

        let log = self.raw.mut_store();
        let applied = log.applied.index;
        for (id, read) in
            self.reads.extract_if(.., |_, read| read.index.is_some_and(|index| index <= applied))
        {
            self.env
                .report(Event::ReadAt { id, index: read.index.expect("the read has an index") });
            self.env.reply(id, Reply::Ok(log.store.apply(&read.command)));
        }
        if applied - log.last_in_snapshot().index >= self.settings.snapshot_entries {
            self.compact();
        }
    }

    fn apply_entry(&mut self, entry: &Entry) {
        let (log, index) = (self.raw.mut_store(), entry.index);
        self.env.report(Event::Apply { index, hash: report::hash(entry) });
        if entry.entry_type != EntryType::EntryNormal {
            return self.apply_conf_change(entry);
        }
        let command = String::from_utf8_lossy(entry.data.trim_ascii_end());
        let result = if command.is_empty() { String::new() } else { log.store.apply(&command) };
        self.env.report(Event::Digest { index, hash: log.store.digest() });
        match decode_id(&entry.context).and_then(|id| self.proposals.remove_entry(&id)) {
            Some((id, Proposal::Members(goal))) if self.next_change(&goal).is_some() => {
                self.env.reply(id, Reply::Fail("the configuration change is not complete".into()))
            }
            Some((id, _)) => self.env.reply(id, Reply::Ok(result)),
            None => {}
        }
    }

    /// The library panics if it is told that a snapshot is applied before it is durable.
    fn advance_apply(&mut self) {
        let (applied, log) = (self.raw.store().applied.index, &self.raw.raft.raft_log);
        if log.applied < applied && applied <= log.persisted {
            self.raw.advance_apply_to(applied);
            self.observe(); // The leader may have begun to leave a joint configuration.
        }
    }

    pub fn compact(&mut self) {
        let log = self.raw.store();
        if log.applied.index > log.last_in_snapshot().index && self.raw.snap().is_none() {
            self.raw.mut_store().compact();
            self.reporter.snapshot(self.raw.store().last_in_snapshot());
        }
    }
}
