//! A follower purges its log before the snapshot that replaces it is durable.

use std::time::Duration;

use openraft_bugs::{Cluster, PAUSE};
use tokio::time::sleep;

async fn run(interrupts_install: bool) {
    let cluster = Cluster::led_by_1().await;
    let (leader, follower) = (cluster.node(1), cluster.node(3));
    leader.raft.client_write(1).await.unwrap();
    sleep(PAUSE).await;

    // Node 3 can get the second write only in a snapshot.
    cluster.lose_appends(Box::new(|to, _| to == 3));
    if interrupts_install {
        follower.register.interrupt_next_install();
    }
    let second = leader.write_and_snapshot(2).await;
    leader.raft.trigger().purge_log(second).await.unwrap();
    sleep(PAUSE).await;
    cluster.heal();
    sleep(Duration::from_secs(1)).await;

    follower.raft.shutdown().await.unwrap();
    cluster.start(3, follower.log, follower.register.clone()).await;
    leader.raft.client_write(3).await.unwrap();
    sleep(Duration::from_secs(5)).await;
    if let Err(error) = cluster.node(3).raft.is_initialized().await {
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
