//! Before it installs a snapshot, a restarted node deletes committed membership changes.

use std::time::Duration;

use openraft::error::Fatal;
use openraft::EmptyNode;
use openraft_bugs::{Cluster, Log, Node, Register, SaveCommitted};
use tokio::time::{sleep, timeout};

/// Enough time for an election, or for the transfer of a snapshot.
const WAIT: Duration = Duration::from_secs(3);

async fn restart_from_snapshot(cluster: &Cluster) {
    let Node { raft, log, register } = cluster.node(1);
    raft.shutdown().await.unwrap();
    cluster.start(1, log, register.recover().await).await;
}

async fn run(save_committed: SaveCommitted) {
    // Node 1 takes a snapshot as the only voter, and then adds two more.
    let cluster = Cluster::of_size(1).await;
    let raft = |id| cluster.node(id).raft;
    cluster.node(1).log.set_save_committed(save_committed);
    cluster.node(1).write_and_snapshot(1).await;
    for id in [2, 3] {
        cluster.start(id, Log::default(), Register::default()).await;
        raft(1).add_learner(id, EmptyNode {}, true).await.unwrap();
    }
    raft(1).change_membership([1, 2, 3], false).await.unwrap();

    // It appends entries that reach nobody. Its successor compacts others at the same indexes.
    cluster.cut(|from, to| from == 1 || to == 1);
    for _ in 0..2 {
        timeout(WAIT, raft(1).client_write(2)).await.unwrap_err();
    }
    let successor = cluster.node(raft(2).current_leader().await.unwrap());
    let last = successor.write_and_snapshot(3).await;
    successor.raft.trigger().purge_log(last).await.unwrap();
    restart_from_snapshot(&cluster).await;
    sleep(WAIT).await;

    // It receives that snapshot, and loses power between the truncation and the installation.
    cluster.node(1).log.stop_after_next_truncation();
    cluster.heal();
    sleep(WAIT).await;
    let error = raft(1).is_initialized().await.unwrap_err();
    assert!(error != Fatal::Panicked, "BUG: node 1 has panicked");

    cluster.cut(|from, to| from == 1 || to == 1);
    restart_from_snapshot(&cluster).await;
    sleep(WAIT).await;
    successor.raft.client_write(4).await.unwrap();
    let result = timeout(WAIT, raft(1).client_write(5)).await;
    assert!(!matches!(result, Ok(Ok(_))), "BUG: node 1 has committed a write alone");
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(SaveCommitted::Skipped).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(SaveCommitted::Durable).await;
}
