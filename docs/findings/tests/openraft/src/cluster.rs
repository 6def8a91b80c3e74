//! Three nodes with the default configuration, on a network that loses nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use openraft::error::{InstallSnapshotError, NetworkError, RPCError, RaftError};
use openraft::network::RPCOption;
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, InstallSnapshotRequest, InstallSnapshotResponse,
    VoteRequest, VoteResponse,
};
use openraft::{EmptyNode, Raft, RaftNetwork, RaftNetworkFactory};
use tokio::time::sleep;

use crate::storage::{Log, Register, SaveCommitted};
use crate::Types;

const LATENCY: Duration = Duration::from_millis(2);

type RpcResult<T, E = RaftError<u64>> = Result<T, RPCError<u64, EmptyNode, E>>;

#[derive(Clone)]
pub struct Node {
    pub raft: Raft<Types>,
    pub log: Log,
    pub register: Register,
}

impl Node {
    pub async fn read(&self) -> u64 {
        self.raft.ensure_linearizable().await.unwrap();
        self.register.value()
    }
}

#[derive(Clone, Default)]
pub struct Cluster(Arc<Mutex<BTreeMap<u64, Node>>>);

impl Cluster {
    pub async fn led_by_1() -> Cluster {
        let cluster = Cluster::default();
        let voters = BTreeSet::from([1, 2, 3]);
        for &id in &voters {
            cluster.start(id, Log::default()).await;
        }
        let leader = cluster.node(1).raft;
        leader.initialize(voters).await.unwrap();
        leader.wait(None).applied_index(Some(1), "first commit").await.unwrap();
        cluster
    }

    pub fn node(&self, id: u64) -> Node {
        self.0.lock().unwrap()[&id].clone()
    }

    /// Restarts a node with its log and an empty state machine.
    pub async fn restart(&self, id: u64) {
        let Node { raft, log, .. } = self.node(id);
        raft.shutdown().await.unwrap();
        log.set_save_committed(SaveCommitted::Durable);
        self.start(id, log).await;
    }

    async fn start(&self, id: u64, log: Log) {
        let register = Register::default();
        let raft = Raft::new(id, Arc::default(), self.clone(), log.clone(), register.clone())
            .await
            .unwrap();
        self.0.lock().unwrap().insert(id, Node { raft, log, register });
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
    async fn peer(&self) -> Raft<Types> {
        sleep(LATENCY).await;
        self.cluster.node(self.target).raft
    }
}

impl RaftNetwork<Types> for Connection {
    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> RpcResult<AppendEntriesResponse<u64>> {
        self.peer().await.append_entries(request).await.map_err(|e| NetworkError::new(&e).into())
    }

    async fn vote(
        &mut self,
        request: VoteRequest<u64>,
        _: RPCOption,
    ) -> RpcResult<VoteResponse<u64>> {
        self.peer().await.vote(request).await.map_err(|e| NetworkError::new(&e).into())
    }

    async fn install_snapshot(
        &mut self,
        _: InstallSnapshotRequest<Types>,
        _: RPCOption,
    ) -> RpcResult<InstallSnapshotResponse<u64>, RaftError<u64, InstallSnapshotError>> {
        unreachable!("the tests take no snapshots")
    }
}
