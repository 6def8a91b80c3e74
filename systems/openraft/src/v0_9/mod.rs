//! What is particular to openraft 0.9.

pub mod network;

use std::io::{self, Cursor};

use labrys::tokio::Context;
use labrys::{Event, Reply};
use openraft::error::{self, ClientWriteError};
use openraft::{AnyError, CommittedLeaderId, Config, EmptyNode, RaftMetrics, StorageIOError};

use crate::report::position;
use crate::{Command, Node, refuse};

pub const FEATURES: &str = "state log apply durable messages members learners config-at-append campaign snapshot read-index always-replies disk-errors";

openraft::declare_raft_types!(pub Types: D = Command, R = String, NodeId = u64, Node = EmptyNode,
    Entry = Entry, SnapshotData = Cursor<Vec<u8>>, AsyncRuntime = openraft::TokioRuntime);

pub type Entry = openraft::Entry<Types>;
pub type Flushed = openraft::storage::LogFlushed<Types>;
pub type ForwardToLeader = error::ForwardToLeader<u64, EmptyNode>;
pub type LogId = openraft::LogId<u64>;
pub type Members = openraft::StoredMembership<u64, EmptyNode>;
pub type Membership = openraft::Membership<u64, EmptyNode>;
pub type Metrics = RaftMetrics<u64, EmptyNode>;
pub type Raft = openraft::Raft<Types>;
pub type RaftError<E = ClientWriteError<u64, EmptyNode>> = error::RaftError<u64, E>;
pub type Response = openraft::raft::ClientWriteResponse<Types>;
pub type Snapshot = openraft::Snapshot<Types>;
pub type SnapshotMeta = openraft::SnapshotMeta<u64, EmptyNode>;
pub type StorageResult<T> = Result<T, openraft::StorageError<u64>>;
pub type Vote = openraft::Vote<u64>;

pub fn config(_: &Context) -> Config {
    Config::default()
}

pub fn metrics(raft: &Raft) -> Metrics {
    raft.metrics().borrow().clone()
}

pub fn voted_for(vote: Vote) -> Option<u64> {
    vote.leader_id.voted_for()
}

pub fn term_of(vote: Vote) -> u64 {
    let leader = CommittedLeaderId::new(vote.leader_id.term, voted_for(vote).unwrap_or_default());
    crate::report::position(LogId::new(leader, 0)).term
}

pub fn write_error(reason: &str) -> openraft::StorageError<u64> {
    StorageIOError::write(AnyError::error(reason)).into()
}

pub fn complete(callback: Flushed, result: StorageResult<()>) {
    callback.log_io_completed(result.map_err(io::Error::other));
}

impl Node {
    pub async fn read(&self, id: u64, command: &str) -> Reply {
        let floor = self.shared.contract().read_floor();
        let read = match self.raft.ensure_linearizable().await {
            Ok(read) => read,
            Err(error) => return refuse(error),
        };
        self.shared.context.report(Event::ReadAt { id, index: position(read).index });
        self.shared.check(|contract| contract.read(floor, read, false));
        Reply::Ok(self.machine.read(command))
    }

    /// `ForwardToLeader` also means that the entry was removed here. Others may still have it.
    pub fn may_commit(&self, request: u64, _: &RaftError) -> bool {
        self.log.has_appended(request)
    }
}

pub fn last_log(raft: &Raft) -> Option<LogId> {
    raft.data_metrics().borrow().last_log
}
