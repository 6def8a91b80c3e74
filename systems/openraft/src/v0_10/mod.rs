//! What is particular to openraft 0.10.

pub mod network;

use std::io;

use labrys::tokio::Context;
use labrys::{Event, Reply};
use openraft::errors::{self, ClientWriteError};
#[cfg(not(feature = "one"))]
use openraft::impls::leader_id_adv::LeaderId;
#[cfg(feature = "one")]
use openraft::impls::leader_id_std::LeaderId;
pub use openraft::rt::WatchReceiver;
use openraft::vote::RaftLeaderId;
use openraft::{Config, EmptyNode, LinearizerOption, RaftMetrics, ReadPolicy, alias};

use crate::machine::{Machine, SnapshotData};
use crate::report::position;
use crate::{Command, Node, refuse};

pub const FEATURES: &str = "state log apply durable messages members learners config-at-append campaign transfer snapshot read-index always-replies disk-errors";

openraft::declare_raft_types!(pub Types: D = Command, Node = EmptyNode, LeaderId = LeaderId<u64, u64>);

pub type Entry = alias::EntryOf<Types>;
pub type Flushed = openraft::storage::IOFlushed<Types>;
pub type ForwardToLeader = errors::ForwardToLeader<Types>;
pub type LogId = alias::LogIdOf<Types>;
pub type Members = alias::StoredMembershipOf<Types>;
pub type Membership = <Types as openraft::RaftTypeConfig>::Membership;
pub type Metrics = RaftMetrics<Types>;
pub type Raft = openraft::Raft<Types, Machine>;
pub type RaftError<E = ClientWriteError<Types>> = errors::RaftError<Types, E>;
pub type Response = openraft::raft::ClientWriteResponse<Types>;
pub type Snapshot = alias::SnapshotOf<Types, SnapshotData>;
pub type SnapshotMeta = alias::SnapshotMetaOf<Types>;
pub type StorageResult<T> = io::Result<T>;
pub type Vote = alias::VoteOf<Types>;

pub fn config(context: &Context) -> Config {
    let channel_size = Some(context.setting("channel-size"));
    Config {
        enable_pre_vote: Some(context.setting("pre-vote")),
        quorum_loss_probe_interval: Some(context.setting("quorum-probe-ms"))
            .filter(|&millis: &u64| millis > 0),
        enable_relaxed_read: Some(context.setting("relaxed-reads")),
        enable_leader_restore: Some(context.setting("leader-restore")),
        broadcast_submitted_on_append: Some(context.setting("early-broadcast")),
        api_channel_size: channel_size,
        notification_channel_size: channel_size,
        state_machine_channel_size: channel_size,
        ..Config::default()
    }
}

pub fn metrics(raft: &Raft) -> Metrics {
    raft.metrics().borrow_watched().clone()
}

pub fn voted_for(vote: Vote) -> Option<u64> {
    // A node that has never voted has a vote for itself in term 0.
    (vote.leader_id.term > 0).then_some(*vote.leader_id.node_id())
}

pub fn term_of(vote: Vote) -> u64 {
    crate::report::position(LogId::new(vote.leader_id.to_committed(), 0)).term
}

pub fn write_error(reason: &str) -> io::Error {
    io::Error::other(reason)
}

pub fn complete(callback: Flushed, result: StorageResult<()>) {
    callback.io_completed(result);
}

impl Node {
    pub async fn read(&self, id: u64, command: &str) -> Reply {
        let is_relaxed = self.shared.context.setting("relaxed-reads");
        let option = LinearizerOption::from(ReadPolicy::ReadIndex).with_relaxed(is_relaxed);
        let floor = self.shared.contract().read_floor();
        let read = match self.raft.ensure_linearizable(option).await {
            Ok(read) => Some(*read.log_id()),
            Err(error) => return refuse(error),
        };
        // A relaxed read need not reflect a committed entry that nobody has seen.
        if !is_relaxed {
            self.shared.context.report(Event::ReadAt { id, index: position(read).index });
        }
        self.shared.check(|contract| contract.read(floor, read, is_relaxed));
        Reply::Ok(self.machine.read(command))
    }

    /// The library promises that a write has no effect if it is rejected with `ForwardToLeader`.
    pub fn may_commit(&self, request: u64, error: &RaftError) -> bool {
        !matches!(error.api_error(), Some(ClientWriteError::ForwardToLeader(_)))
            && self.log.has_appended(request)
    }
}

pub fn last_log(raft: &Raft) -> Option<LogId> {
    raft.data_metrics().borrow_watched().last_log
}
