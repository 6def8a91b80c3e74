//! A follower has entry 1 of term 2, whose flush is pending. The leader of term 3 replaces it with
//! entry 1 of term 1, which is committed.

use std::io::Result;
use std::ops::RangeBounds;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::{Stream, StreamExt};
use openraft::alias::{EntryOf, LogIdOf, SnapshotMetaOf, SnapshotOf, StoredMembershipOf, VoteOf};
use openraft::entry::RaftEntry;
use openraft::errors::{RPCError, StreamingError};
use openraft::network::RPCOption;
use openraft::raft::{
    AppendEntriesRequest, AppendResult, SnapshotResponse, VoteRequest, VoteResponse,
};
use openraft::storage::{EntryResponder, IOFlushed, RaftLogStorage, RaftStateMachine};
use openraft::testing::log_id;
use openraft::{BasicNode, LogState, Raft, RaftLogReader, RaftNetworkFactory, RaftNetworkV2, Vote};
use tokio::time::sleep;

openraft::declare_raft_types!(Types);

const FLUSH_TIME: Duration = Duration::from_millis(50);

#[tokio::test(start_paused = true)]
async fn bug() {
    replace_entry_after(FLUSH_TIME / 2).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    replace_entry_after(FLUSH_TIME * 2).await;
}

async fn replace_entry_after(delay: Duration) {
    let raft = Raft::new(0, Arc::default(), Stub, Log::default(), Stub).await.unwrap();
    let id = |term, index| log_id::<Types>(term, term, index);
    let request = |term, last, leader_commit| AppendEntriesRequest::<Types> {
        vote: Vote::new_committed(term, term),
        prev_log_id: None,
        entries: [id(0, 0), last].map(RaftEntry::new_blank).into(),
        leader_commit,
    };

    let _ = tokio::join!(raft.append_entries(request(2, id(2, 1), None)), async {
        sleep(delay).await;
        raft.append_entries(request(3, id(1, 1), Some(id(3, 2)))).await
    });

    assert!(raft.is_initialized().await.is_ok(), "BUG: the node has stopped");
}

/// A log whose writes complete in order, as the contract demands.
#[derive(Clone, Default)]
struct Log {
    entries: Arc<Mutex<Vec<EntryOf<Types>>>>,
    vote: Arc<Mutex<Option<VoteOf<Types>>>>,
    disk: Arc<tokio::sync::Mutex<()>>,
}

impl RaftLogReader<Types> for Log {
    async fn try_get_log_entries<R: RangeBounds<u64>>(
        &mut self,
        range: R,
    ) -> Result<Vec<EntryOf<Types>>> {
        let entries = self.entries.lock().unwrap();
        Ok(entries.iter().filter(|entry| range.contains(&entry.index())).cloned().collect())
    }

    async fn read_vote(&mut self) -> Result<Option<VoteOf<Types>>> {
        Ok(*self.vote.lock().unwrap())
    }
}

impl RaftLogStorage<Types> for Log {
    type LogReader = Log;

    async fn get_log_state(&mut self) -> Result<LogState<Types>> {
        let last_log_id = self.entries.lock().unwrap().last().map(RaftEntry::log_id);
        Ok(LogState { last_purged_log_id: None, last_log_id })
    }

    async fn get_log_reader(&mut self) -> Log {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &VoteOf<Types>) -> Result<()> {
        let _disk = self.disk.lock().await;
        *self.vote.lock().unwrap() = Some(*vote);
        Ok(())
    }

    async fn append<I: IntoIterator<Item = EntryOf<Types>>>(
        &mut self,
        entries: I,
        callback: IOFlushed<Types>,
    ) -> Result<()> {
        let disk = self.disk.clone().lock_owned().await;
        self.entries.lock().unwrap().extend(entries);
        tokio::spawn(async move {
            sleep(FLUSH_TIME).await;
            callback.io_completed(Ok(()));
            drop(disk);
        });
        Ok(())
    }

    async fn truncate_after(&mut self, last: Option<LogIdOf<Types>>) -> Result<()> {
        let _disk = self.disk.lock().await;
        self.entries.lock().unwrap().retain(|entry| Some(entry.log_id()) <= last);
        Ok(())
    }

    async fn purge(&mut self, _: LogIdOf<Types>) -> Result<()> {
        unreachable!()
    }
}

/// A state machine without state, and the network of a node that sends nothing.
struct Stub;

impl RaftStateMachine<Types> for Stub {
    type SnapshotData = ();
    type SnapshotBuilder = Stub;

    async fn applied_state(
        &mut self,
    ) -> Result<(Option<LogIdOf<Types>>, StoredMembershipOf<Types>)> {
        Ok(Default::default())
    }

    async fn apply<S: Stream<Item = Result<EntryResponder<Types>>>>(
        &mut self,
        entries: S,
    ) -> Result<()> {
        entries.count().await;
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Stub {
        Stub
    }

    async fn install_snapshot(&mut self, _: &SnapshotMetaOf<Types>, _: ()) -> Result<()> {
        unreachable!()
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<SnapshotOf<Types, ()>>> {
        Ok(None)
    }
}

impl openraft::RaftSnapshotBuilder<Types> for Stub {
    type SnapshotData = ();

    async fn build_snapshot(&mut self) -> Result<SnapshotOf<Types, ()>> {
        unreachable!()
    }
}

impl RaftNetworkFactory<Types> for Stub {
    type Network = Stub;

    async fn new_client(&mut self, _: u64, _: &BasicNode) -> Stub {
        Stub
    }
}

type Response<T, E = RPCError<Types>> = std::result::Result<T, E>;

impl RaftNetworkV2<Types> for Stub {
    type SnapshotData = ();

    async fn append_entries(
        &mut self,
        _: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Response<AppendResult<Types>> {
        unreachable!()
    }

    async fn vote(&mut self, _: VoteRequest<Types>, _: RPCOption) -> Response<VoteResponse<Types>> {
        unreachable!()
    }

    async fn full_snapshot(
        &mut self,
        _: VoteOf<Types>,
        _: SnapshotOf<Types, ()>,
        _: impl Send,
        _: RPCOption,
    ) -> Response<SnapshotResponse<Types>, StreamingError<Types>> {
        unreachable!()
    }
}
