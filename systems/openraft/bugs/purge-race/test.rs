//! A replication task outlives a membership change, and sends what a purge has left of its entries.

use std::time::Duration;

use openraft_bugs::{Cluster, PAUSE};
use tokio::time::sleep;

async fn run(changes_membership: bool) {
    let cluster = Cluster::led_by_1().await;
    let (leader, follower) = (cluster.node(1), cluster.node(3));
    sleep(PAUSE).await;

    // Node 3 gets the first write, but not its commit. The snapshot ends at the second.
    let first = Some(leader.raft.client_write(1).await.unwrap().log_id);
    cluster.lose_appends(Box::new(move |to, append| to == 3 && append.leader_commit >= first));
    let second = leader.write_and_snapshot(2).await;
    leader.raft.client_write(3).await.unwrap();
    sleep(PAUSE).await;

    // Only the task that retries the append to node 3 reads the log now.
    leader.log.delay_next_read(10 * PAUSE);
    sleep(PAUSE).await;
    if changes_membership {
        leader.raft.change_membership([1, 2, 3], false).await.unwrap();
    }
    leader.raft.trigger().purge_log(second).await.unwrap();
    sleep(PAUSE).await;
    cluster.heal();

    sleep(Duration::from_secs(5)).await;
    if let Err(error) = follower.raft.is_initialized().await {
        panic!("BUG: the follower has stopped: {error}");
    }
    let writes = follower.register.writes();
    assert!(writes == [1, 2, 3], "BUG: the follower has applied {writes:?}");
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(true).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(false).await;
}
