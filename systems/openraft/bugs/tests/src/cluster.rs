//! Nodes on a network that can lose requests.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use openraft::error::{InstallSnapshotError, NetworkError, RPCError, RaftError, Unreachable};
use openraft::network::RPCOption;
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, InstallSnapshotRequest, InstallSnapshotResponse,
    VoteRequest, VoteResponse,
};
use openraft::{AnyError, Config, EmptyNode, Raft, RaftNetwork, RaftNetworkFactory, Vote};
use tokio::time::sleep;

use crate::storage::{Log, Register, SaveCommitted};
use crate::Types;

const LATENCY: Duration = Duration::from_millis(2);
const SNAPSHOT_TRANSFER: Duration = Duration::from_millis(150);

type Filter = Box<dyn Fn(u64, &AppendEntriesRequest<Types>) -> bool + Send>;
type ChunkFilter = Box<dyn Fn(&InstallSnapshotRequest<Types>) -> bool + Send>;
type Links = fn(u64, u64) -> bool;
type RpcResult<T, E = RaftError<u64>> = Result<T, RPCError<u64, EmptyNode, E>>;

#[derive(Clone)]
pub struct Node {
    pub raft: Raft<Types>,
    pub log: Log,
    pub register: Register,
}

impl Node {
    /// Builds a snapshot that ends at a new write, and returns its index.
    pub async fn write_and_snapshot(&self, value: u64) -> u64 {
        let last = self.raft.client_write(value).await.unwrap().log_id;
        self.raft.trigger().snapshot().await.unwrap();
        self.raft.wait(None).snapshot(last, "snapshot").await.unwrap();
        last.index
    }

    pub async fn read(&self) -> u64 {
        self.raft.ensure_linearizable().await.unwrap();
        self.register.value()
    }
}

#[derive(Clone, Default)]
pub struct Cluster {
    config: Arc<Config>,
    nodes: Arc<Mutex<BTreeMap<u64, Node>>>,
    is_lost: Arc<Mutex<Option<Filter>>>,
    is_chunk_lost: Arc<Mutex<Option<ChunkFilter>>>,
    is_cut: Arc<Mutex<Option<Links>>>,
    unreachable: Arc<Mutex<BTreeSet<u64>>>,
    entry_limits: Arc<Mutex<BTreeMap<(u64, u64), usize>>>,
}

impl Cluster {
    /// Starts three voters.
    pub async fn led_by_1() -> Cluster {
        Cluster::of_size(3).await
    }

    /// Starts voters that are led by node 1, with the default `Config`.
    pub async fn of_size(size: u64) -> Cluster {
        Cluster::with_config(size, Config::default()).await
    }

    pub async fn with_config(size: u64, config: Config) -> Cluster {
        let cluster = Cluster { config: config.into(), ..Cluster::default() };
        let voters = BTreeSet::from_iter(1..=size);
        for &id in &voters {
            cluster.start(id, Log::default(), Register::default()).await;
        }
        let leader = cluster.node(1).raft;
        leader.initialize(voters).await.unwrap();
        leader.wait(None).applied_index(Some(1), "first commit").await.unwrap();
        cluster
    }

    pub fn node(&self, id: u64) -> Node {
        self.nodes.lock().unwrap()[&id].clone()
    }

    /// Loses the appends that the filter selects by their target and contents.
    pub fn lose_appends(&self, filter: Filter) {
        *self.is_lost.lock().unwrap() = Some(filter);
    }

    /// Loses the chunks of snapshots that the filter selects.
    pub fn lose_chunks(&self, filter: ChunkFilter) {
        *self.is_chunk_lost.lock().unwrap() = Some(filter);
    }

    /// Loses the requests that the filter selects by their sender and target.
    pub fn cut(&self, links: Links) {
        *self.is_cut.lock().unwrap() = Some(links);
    }

    /// Fails the next append to a node with `Unreachable`, so that its sender backs off for 500 ms.
    pub fn refuse_next_append(&self, target: u64) {
        self.unreachable.lock().unwrap().insert(target);
    }

    /// Sends only `count` entries of the next append to a node that starts at the index `first`,
    /// and reports its success as `PartialSuccess`.
    pub fn shorten_append(&self, target: u64, first: u64, count: usize) {
        self.entry_limits.lock().unwrap().insert((target, first), count);
    }

    pub fn has_shortened_append(&self) -> bool {
        self.entry_limits.lock().unwrap().is_empty()
    }

    pub fn heal(&self) {
        *self.is_cut.lock().unwrap() = None;
        *self.is_lost.lock().unwrap() = None;
        *self.is_chunk_lost.lock().unwrap() = None;
    }

    /// Restarts a node with its log and an empty state machine.
    pub async fn restart(&self, id: u64) {
        let Node { raft, log, .. } = self.node(id);
        raft.shutdown().await.unwrap();
        log.set_save_committed(SaveCommitted::Durable);
        self.start(id, log, Register::default()).await;
    }

    pub async fn start(&self, id: u64, log: Log, register: Register) {
        let raft = Raft::new(id, self.config.clone(), self.clone(), log.clone(), register.clone())
            .await
            .unwrap();
        self.nodes.lock().unwrap().insert(id, Node { raft, log, register });
    }
}

impl RaftNetworkFactory<Types> for Cluster {
    type Network = Connection;

    async fn new_client(&mut self, target: u64, _: &EmptyNode) -> Connection {
        Connection { cluster: self.clone(), target }
    }
}

pub struct Connection {
    cluster: Cluster,
    target: u64,
}

impl Connection {
    async fn peer(&self, vote: Vote<u64>) -> Result<Raft<Types>, NetworkError> {
        sleep(LATENCY).await;
        let sender = vote.leader_id.node_id;
        if self.cluster.is_cut.lock().unwrap().is_some_and(|f| f(sender, self.target)) {
            return Err(NetworkError::new(&AnyError::error("lost")));
        }
        Ok(self.cluster.node(self.target).raft)
    }
}

impl RaftNetwork<Types> for Connection {
    async fn append_entries(
        &mut self,
        mut request: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> RpcResult<AppendEntriesResponse<u64>> {
        let peer = self.peer(request.vote).await?;
        if self.cluster.is_lost.lock().unwrap().as_ref().is_some_and(|f| f(self.target, &request)) {
            return Err(NetworkError::new(&AnyError::error("lost")).into());
        }
        if self.cluster.unreachable.lock().unwrap().remove(&self.target) {
            return Err(Unreachable::new(&AnyError::error("refused")).into());
        }
        let limit = request.entries.first().and_then(|first| {
            self.cluster.entry_limits.lock().unwrap().remove(&(self.target, first.log_id.index))
        });
        request.entries.truncate(limit.unwrap_or(usize::MAX));
        let last = request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id);
        let response = peer.append_entries(request).await.map_err(|e| NetworkError::new(&e))?;
        if limit.is_some() && response.is_success() {
            return Ok(AppendEntriesResponse::PartialSuccess(last));
        }
        Ok(response)
    }

    async fn vote(
        &mut self,
        request: VoteRequest<u64>,
        _: RPCOption,
    ) -> RpcResult<VoteResponse<u64>> {
        let peer = self.peer(request.vote).await?;
        peer.vote(request).await.map_err(|e| NetworkError::new(&e).into())
    }

    async fn install_snapshot(
        &mut self,
        request: InstallSnapshotRequest<Types>,
        _: RPCOption,
    ) -> RpcResult<InstallSnapshotResponse<u64>, RaftError<u64, InstallSnapshotError>> {
        sleep(SNAPSHOT_TRANSFER).await;
        let peer = self.peer(request.vote).await?;
        if self.cluster.is_chunk_lost.lock().unwrap().as_ref().is_some_and(|f| f(&request)) {
            return Err(NetworkError::new(&AnyError::error("lost")).into());
        }
        peer.install_snapshot(request).await.map_err(|e| NetworkError::new(&e).into())
    }
}
