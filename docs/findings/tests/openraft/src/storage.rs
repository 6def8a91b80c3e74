//! A log and a state machine in memory.

use std::io::Cursor;
use std::ops::RangeBounds;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use openraft::storage::{LogFlushed, RaftLogStorage, RaftStateMachine};
use openraft::{
    AnyError, EmptyNode, Entry, EntryPayload, LogId, LogState, RaftLogReader, RaftSnapshotBuilder,
    Snapshot, SnapshotMeta, StorageError, StorageIOError, StoredMembership, Vote,
};
use tokio::time::sleep;

use crate::Types;

type Result<T> = std::result::Result<T, StorageError<u64>>;
type Members = StoredMembership<u64, EmptyNode>;
type SnapshotData = Box<Cursor<Vec<u8>>>;

/// What a call of `save_committed` does.
#[derive(Clone, Copy, Default)]
pub enum SaveCommitted {
    #[default]
    Durable,
    /// Nothing, like the default implementation.
    Skipped,
    /// The node stops 10 ms into the write, as in a power loss.
    Interrupted,
}

#[derive(Default)]
struct Disk {
    vote: Option<Vote<u64>>,
    committed: Option<LogId<u64>>,
    entries: Vec<Entry<Types>>,
    save_committed: SaveCommitted,
}

#[derive(Clone, Default)]
pub struct Log(Arc<Mutex<Disk>>);

impl Log {
    pub fn set_save_committed(&self, behavior: SaveCommitted) {
        self.disk().save_committed = behavior;
    }

    fn disk(&self) -> MutexGuard<'_, Disk> {
        self.0.lock().unwrap()
    }
}

impl RaftLogReader<Types> for Log {
    async fn try_get_log_entries<R>(&mut self, range: R) -> Result<Vec<Entry<Types>>>
    where
        R: RangeBounds<u64> + Send,
    {
        let disk = self.disk();
        Ok(disk.entries.iter().filter(|e| range.contains(&e.log_id.index)).cloned().collect())
    }
}

impl RaftLogStorage<Types> for Log {
    type LogReader = Log;

    async fn get_log_state(&mut self) -> Result<LogState<Types>> {
        let last_log_id = self.disk().entries.last().map(|entry| entry.log_id);
        Ok(LogState { last_purged_log_id: None, last_log_id })
    }

    async fn get_log_reader(&mut self) -> Log {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote<u64>) -> Result<()> {
        self.disk().vote = Some(*vote);
        Ok(())
    }

    async fn read_vote(&mut self) -> Result<Option<Vote<u64>>> {
        Ok(self.disk().vote)
    }

    async fn save_committed(&mut self, committed: Option<LogId<u64>>) -> Result<()> {
        let behavior = self.disk().save_committed;
        match behavior {
            SaveCommitted::Durable => self.disk().committed = committed,
            SaveCommitted::Skipped => {}
            SaveCommitted::Interrupted => {
                sleep(Duration::from_millis(10)).await;
                return Err(StorageIOError::write(AnyError::error("power loss")).into());
            }
        }
        Ok(())
    }

    async fn read_committed(&mut self) -> Result<Option<LogId<u64>>> {
        Ok(self.disk().committed)
    }

    async fn append<I>(&mut self, entries: I, callback: LogFlushed<Types>) -> Result<()>
    where
        I: IntoIterator<Item = Entry<Types>> + Send,
    {
        self.disk().entries.extend(entries);
        callback.log_io_completed(Ok(()));
        Ok(())
    }

    async fn truncate(&mut self, first: LogId<u64>) -> Result<()> {
        self.disk().entries.truncate(first.index as usize);
        Ok(())
    }

    async fn purge(&mut self, _: LogId<u64>) -> Result<()> {
        unreachable!("the tests take no snapshots")
    }
}

#[derive(Default)]
struct State {
    applied: Option<LogId<u64>>,
    members: Members,
    value: u64,
}

#[derive(Clone, Default)]
pub struct Register(Arc<Mutex<State>>);

impl Register {
    pub fn value(&self) -> u64 {
        self.0.lock().unwrap().value
    }
}

impl RaftStateMachine<Types> for Register {
    type SnapshotBuilder = Register;

    async fn applied_state(&mut self) -> Result<(Option<LogId<u64>>, Members)> {
        let state = self.0.lock().unwrap();
        Ok((state.applied, state.members.clone()))
    }

    async fn apply<I>(&mut self, entries: I) -> Result<Vec<()>>
    where
        I: IntoIterator<Item = Entry<Types>> + Send,
    {
        let mut state = self.0.lock().unwrap();
        let mut responses = Vec::new();
        for entry in entries {
            state.applied = Some(entry.log_id);
            match entry.payload {
                EntryPayload::Blank => {}
                EntryPayload::Normal(value) => state.value = value,
                EntryPayload::Membership(new) => state.members = Members::new(state.applied, new),
            }
            responses.push(());
        }
        Ok(responses)
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot<Types>>> {
        Ok(None)
    }

    async fn get_snapshot_builder(&mut self) -> Register {
        self.clone()
    }

    async fn begin_receiving_snapshot(&mut self) -> Result<SnapshotData> {
        unreachable!("the tests take no snapshots")
    }

    async fn install_snapshot(
        &mut self,
        _: &SnapshotMeta<u64, EmptyNode>,
        _: SnapshotData,
    ) -> Result<()> {
        unreachable!("the tests take no snapshots")
    }
}

impl RaftSnapshotBuilder<Types> for Register {
    async fn build_snapshot(&mut self) -> Result<Snapshot<Types>> {
        unreachable!("the tests take no snapshots")
    }
}
