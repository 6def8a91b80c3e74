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

async fn lose_power() -> Result<()> {
    sleep(Duration::from_millis(10)).await;
    Err(StorageIOError::write(AnyError::error("power loss")).into())
}

#[derive(Default)]
struct Disk {
    vote: Option<Vote<u64>>,
    committed: Option<LogId<u64>>,
    entries: Vec<Entry<Types>>,
    purged: Option<LogId<u64>>,
    save_committed: SaveCommitted,
    read_delay: Option<Duration>,
    stops_after_truncation: bool,
}

#[derive(Clone, Default)]
pub struct Log(Arc<Mutex<Disk>>);

impl Log {
    pub fn set_save_committed(&self, behavior: SaveCommitted) {
        self.disk().save_committed = behavior;
    }

    pub fn delay_next_read(&self, delay: Duration) {
        self.disk().read_delay = Some(delay);
    }

    /// Stops the node when its next truncation is durable, as in a power loss.
    pub fn stop_after_next_truncation(&self) {
        self.disk().stops_after_truncation = true;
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
        let delay = self.disk().read_delay.take();
        if let Some(delay) = delay {
            sleep(delay).await;
        }
        let disk = self.disk();
        Ok(disk.entries.iter().filter(|e| range.contains(&e.log_id.index)).cloned().collect())
    }
}

impl RaftLogStorage<Types> for Log {
    type LogReader = Log;

    async fn get_log_state(&mut self) -> Result<LogState<Types>> {
        let disk = self.disk();
        let last_log_id = disk.entries.last().map(|entry| entry.log_id).or(disk.purged);
        Ok(LogState { last_purged_log_id: disk.purged, last_log_id })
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
            SaveCommitted::Interrupted => return lose_power().await,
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
        self.disk().entries.retain(|entry| entry.log_id.index < first.index);
        if std::mem::take(&mut self.disk().stops_after_truncation) {
            return lose_power().await;
        }
        Ok(())
    }

    async fn purge(&mut self, last: LogId<u64>) -> Result<()> {
        let mut disk = self.disk();
        disk.entries.retain(|entry| entry.log_id.index > last.index);
        disk.purged = Some(last);
        Ok(())
    }
}

#[derive(Default)]
struct State {
    applied: Option<LogId<u64>>,
    members: Members,
    writes: Vec<u64>,
    snapshot: Option<Snapshot<Types>>,
    interrupts_install: bool,
}

#[derive(Clone, Default)]
pub struct Register(Arc<Mutex<State>>);

impl Register {
    /// Returns what a restart recovers if only snapshots are durable.
    pub async fn recover(&self) -> Register {
        let Snapshot { meta, snapshot } = self.0.lock().unwrap().snapshot.clone().unwrap();
        let mut recovered = Register::default();
        recovered.install_snapshot(&meta, snapshot).await.unwrap();
        recovered
    }

    pub fn interrupt_next_install(&self) {
        self.0.lock().unwrap().interrupts_install = true;
    }

    pub fn value(&self) -> u64 {
        self.writes().pop().unwrap_or(0)
    }

    pub fn writes(&self) -> Vec<u64> {
        self.0.lock().unwrap().writes.clone()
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
                EntryPayload::Normal(value) => state.writes.push(value),
                EntryPayload::Membership(new) => state.members = Members::new(state.applied, new),
            }
            responses.push(());
        }
        Ok(responses)
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot<Types>>> {
        Ok(self.0.lock().unwrap().snapshot.clone())
    }

    async fn get_snapshot_builder(&mut self) -> Register {
        self.clone()
    }

    async fn begin_receiving_snapshot(&mut self) -> Result<SnapshotData> {
        Ok(Box::default())
    }

    async fn install_snapshot(
        &mut self,
        meta: &SnapshotMeta<u64, EmptyNode>,
        data: SnapshotData,
    ) -> Result<()> {
        if std::mem::take(&mut self.0.lock().unwrap().interrupts_install) {
            return lose_power().await;
        }
        let words = data.get_ref().chunks(8);
        *self.0.lock().unwrap() = State {
            applied: meta.last_log_id,
            members: meta.last_membership.clone(),
            writes: words.map(|word| u64::from_be_bytes(word.try_into().unwrap())).collect(),
            snapshot: Some(Snapshot { meta: meta.clone(), snapshot: data }),
            interrupts_install: false,
        };
        Ok(())
    }
}

impl RaftSnapshotBuilder<Types> for Register {
    async fn build_snapshot(&mut self) -> Result<Snapshot<Types>> {
        let mut state = self.0.lock().unwrap();
        let meta = SnapshotMeta {
            last_log_id: state.applied,
            last_membership: state.members.clone(),
            snapshot_id: format!("{:?}", state.applied),
        };
        let data = state.writes.iter().flat_map(|value| value.to_be_bytes()).collect();
        Ok(state.snapshot.insert(Snapshot { meta, snapshot: Box::new(Cursor::new(data)) }).clone())
    }
}
