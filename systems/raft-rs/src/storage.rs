//! The log and the state machine.
//!
//! Each record of the log file holds a snapshot, which may be empty, the hard state and any number
//! of entries, so a `Ready` is saved completely or not at all, unless writes are split. A snapshot
//! starts a new file. If it covers the first entry, that entry only marks the base of the log.

use std::cell::RefCell;
use std::sync::Arc;

use labrys::{Env, Position, Store, join_records, split_records};
use protobuf::Message as _;
use raft::prelude::*;
use raft::{GetEntriesContext, StorageError};

const FILE: &str = "log";

#[derive(Default)]
pub struct Log {
    env: Arc<Env>,
    pub store: Store,
    /// The last applied entry, and the configuration at that entry.
    pub applied: SnapshotMetadata,
    pub hard_state: HardState,
    /// The stored snapshot, which may cover some of `entries`.
    snapshot: Snapshot,
    /// The entry before `entries`.
    pub base: Position,
    pub entries: Vec<Entry>,
    fetches_async: bool,
    splits_writes: bool,
    /// The reads of entries that the library has to repeat.
    pub fetches: RefCell<Vec<GetEntriesContext>>,
}

impl Log {
    /// Recovers the log. The state machine is left at the snapshot.
    pub fn open(env: Arc<Env>) -> Log {
        // The initial voters start from the same snapshot. Others start empty.
        let fetches_async = env.setting("async-fetch");
        let splits_writes = !env.setting::<bool>("atomic-writes");
        let mut log = Log { env: env.clone(), fetches_async, splits_writes, ..Log::default() };
        if env.voters.contains(&env.id) {
            (log.applied.index, log.applied.term, log.hard_state.term) = (1, 1, 1);
            log.applied.mut_conf_state().set_voters(env.voters.clone());
            log.restore(&log.current_snapshot());
        }

        for record in env.recover_records(FILE) {
            let (fields, _) = split_records(record);
            log.hard_state = HardState::parse_from_bytes(fields[1]).unwrap();
            let entries = fields[2..].iter().map(|field| Entry::parse_from_bytes(field).unwrap());
            let mut entries = entries.peekable();
            let snapshot = Snapshot::parse_from_bytes(fields[0]).unwrap();
            log.restore(&snapshot);
            if let Some(base) =
                entries.next_if(|first| first.index <= snapshot.get_metadata().index)
            {
                log.base = position(&base);
            }
            log.append(&Vec::from_iter(entries));
        }
        log
    }

    /// Writes a `Ready` without a sync. A snapshot in it replaces the state machine.
    pub fn save(&mut self, ready: &Ready) {
        let mut entries = &ready.entries()[..];
        while self.splits_writes
            && ready.snapshot().is_empty()
            && let Some(first) = entries.split_off(..1)
        {
            self.env.append(FILE, &self.record(ready.snapshot(), first));
        }
        if let Some(hard_state) = ready.hs() {
            self.hard_state = hard_state.clone();
        }
        self.restore(ready.snapshot());
        self.append(ready.entries());
        if !ready.snapshot().is_empty() {
            self.env.replace(FILE, &self.record(ready.snapshot(), entries));
        } else if ready.hs().is_some() || !entries.is_empty() {
            self.env.append(FILE, &self.record(ready.snapshot(), entries));
        }
    }

    /// Stores a snapshot, and removes applied entries. It needs no sync: the old file is valid too.
    pub fn compact(&mut self) {
        let last = self.applied.index.saturating_sub(self.env.setting("trailing-entries"));
        let count = last.saturating_sub(self.base.index) as usize;
        self.base = self.entries.drain(..count).next_back().as_ref().map_or(self.base, position);
        self.set_snapshot(self.current_snapshot());
        let mut entries = self.entries.clone();
        if self.base.index < self.applied.index {
            entries.insert(
                0,
                Entry { index: self.base.index, term: self.base.term, ..Entry::default() },
            );
        }
        self.env.replace(FILE, &self.record(&self.snapshot, &entries));
    }

    pub fn last(&self) -> Position {
        self.entries.last().map_or(self.base, position)
    }

    pub fn last_in_snapshot(&self) -> Position {
        let last = self.snapshot.get_metadata();
        Position { index: last.index, term: last.term }
    }

    fn restore(&mut self, snapshot: &Snapshot) {
        if !snapshot.is_empty() {
            self.store = Store::restore(&snapshot.data);
            self.applied = snapshot.get_metadata().clone();
            self.set_snapshot(snapshot.clone());
            self.entries.clear();
            self.base = self.last_in_snapshot();
        }
    }

    fn append(&mut self, entries: &[Entry]) {
        if let Some(first) = entries.first() {
            if !(self.base.index + 1..=self.last().index + 1).contains(&first.index) {
                self.env.crash("the entries of a Ready are not adjacent to the log");
            }
            self.entries.truncate((first.index - self.base.index - 1) as usize);
            self.entries.extend_from_slice(entries);
        }
    }

    fn set_snapshot(&mut self, snapshot: Snapshot) {
        self.hard_state.commit = self.hard_state.commit.max(snapshot.get_metadata().index);
        self.snapshot = snapshot;
    }

    fn current_snapshot(&self) -> Snapshot {
        let (data, metadata) = (self.store.snapshot().into(), Some(self.applied.clone()).into());
        Snapshot { data, metadata, ..Snapshot::default() }
    }

    fn record(&self, snapshot: &Snapshot, entries: &[Entry]) -> Vec<u8> {
        let header = [snapshot.write_to_bytes(), self.hard_state.write_to_bytes()];
        let fields = header.into_iter().chain(entries.iter().map(Entry::write_to_bytes));
        join_records([join_records(fields.map(Result::unwrap))])
    }
}

fn position(entry: &Entry) -> Position {
    Position { index: entry.index, term: entry.term }
}

impl Storage for Log {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(RaftState::new(self.hard_state.clone(), self.applied.get_conf_state().clone()))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        context: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        if self.fetches_async && context.can_async() && self.env.random(8) == 0 {
            self.fetches.borrow_mut().push(context);
            return Err(StorageError::LogTemporarilyUnavailable.into());
        }
        let start = low.checked_sub(self.base.index + 1).ok_or(StorageError::Compacted)?;
        let range = start as usize..(start + high - low) as usize;
        let (limit, mut size) = (max_size.into().unwrap_or(u64::MAX), 0);
        let fits = |entry: &&Entry| {
            size += u64::from(entry.compute_size());
            entry.index == low || size <= limit
        };
        let entries = self.entries.get(range).ok_or(StorageError::Unavailable)?;
        Ok(entries.iter().take_while(fits).cloned().collect())
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        Ok(match index.checked_sub(self.base.index).ok_or(StorageError::Compacted)? {
            0 => self.base.term,
            offset => self.entries.get(offset as usize - 1).ok_or(StorageError::Unavailable)?.term,
        })
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.base.index + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.last().index)
    }

    /// A follower needs a fresh snapshot in the end: it rejects one from before it became a member.
    fn snapshot(&self, request_index: u64, _to: u64) -> raft::Result<Snapshot> {
        if self.applied.index < request_index
            || self.env.setting("slow-snapshots") && self.env.random(4) == 0
        {
            return Err(StorageError::SnapshotTemporarilyUnavailable.into());
        }
        let is_stale = self.env.setting("stale-snapshots")
            && self.last_in_snapshot().index >= request_index
            && self.env.random(2) == 0;
        Ok(if is_stale { self.snapshot.clone() } else { self.current_snapshot() })
    }
}
