//! A leader that has removed itself accepts another change until its next tick, and then panics.

use openraft::error::RaftError;
use openraft::ServerState;
use openraft_bugs::Cluster;

async fn run(waits_for_step_down: bool) {
    let leader = Cluster::led_by_1().await.node(1).raft;
    leader.change_membership([2, 3], false).await.unwrap();
    if waits_for_step_down {
        leader.wait(None).state(ServerState::Learner, "step down").await.unwrap();
    }
    if let Err(RaftError::Fatal(error)) = leader.change_membership([2, 3], false).await {
        panic!("BUG: the node has stopped: {error}");
    }
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(false).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(true).await;
}
