//! A leader stops if it needs a snapshot for a stream that has just ended on a higher vote.

use std::time::Duration;

use openraft::ServerState;
use openraft_bugs::{Cluster, PAUSE};
use tokio::time::sleep;

async fn run(purges: bool) {
    let cluster = Cluster::led_by_1().await;
    let leader = cluster.node(1);
    sleep(PAUSE).await;

    // Only heartbeats reach node 3. It campaigns unheard while the next append is delayed.
    cluster.lose_appends(Box::new(|target, request| target == 3 && !request.entries.is_empty()));
    cluster.cut(|sender, _| sender == 3);
    leader.raft.client_write(1).await.unwrap();
    leader.log.delay_next_read(3 * PAUSE);
    sleep(PAUSE).await;
    cluster.node(3).raft.trigger().elect().await.unwrap();

    let index = leader.write_and_snapshot(2).await;
    if purges {
        leader.raft.trigger().purge_log(index).await.unwrap();
    }
    sleep(PAUSE).await;

    // While the core reads this write to apply it, that append fails and a heartbeat is rejected.
    let _response = leader.raft.client_write_ff(3).await.unwrap();
    sleep(Duration::from_millis(1)).await;
    leader.log.delay_next_read(3 * PAUSE);
    sleep(5 * PAUSE).await;

    let metrics = leader.raft.metrics().borrow().clone();
    if let Err(error) = metrics.running_state {
        panic!("BUG: the node has stopped: {error}");
    }
    assert_eq!(metrics.state, ServerState::Follower);
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(true).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(false).await;
}
