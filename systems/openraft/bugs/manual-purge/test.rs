//! A snapshot lowers the target of a manual purge that is waiting for a replication task.

use std::time::Duration;

use openraft::{Config, LogIdOptionExt};
use openraft_bugs::{Cluster, PAUSE};
use tokio::time::sleep;

async fn run(delays_purge: bool) {
    let cluster = Cluster::led_by_1().await;
    let leader = cluster.node(1);
    for value in 0..Config::default().max_in_snapshot_log_to_keep {
        leader.raft.client_write(value).await.unwrap();
    }
    cluster.lose_appends(Box::new(|to, _| to == 3));
    let target = leader.write_and_snapshot(1).await;
    sleep(PAUSE).await;

    // Only the task that retries the append to node 3 reads the log now.
    if delays_purge {
        leader.log.delay_next_read(10 * PAUSE);
    }
    sleep(PAUSE).await;
    leader.raft.trigger().purge_log(target).await.unwrap();
    sleep(PAUSE).await;
    leader.raft.client_write(2).await.unwrap();
    leader.raft.trigger().snapshot().await.unwrap();
    cluster.heal();

    sleep(Duration::from_secs(5)).await;
    if let Err(error) = leader.raft.is_initialized().await {
        panic!("BUG: the leader has stopped: {error}");
    }
    let purged = leader.raft.metrics().borrow().purged.index().unwrap();
    assert!(purged == target, "BUG: the log is purged up to {purged}, not {target}");
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(true).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(false).await;
}
