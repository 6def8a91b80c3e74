//! A deposed leader never answers a request whose entry a snapshot has replaced.

use std::time::Duration;

use openraft_bugs::{Cluster, PAUSE};
use tokio::time::{sleep, timeout};

async fn run(purges: bool) {
    let cluster = Cluster::led_by_1().await;
    let (old, new) = (cluster.node(1), cluster.node(2));
    cluster.node(3).raft.runtime_config().elect(false);
    sleep(PAUSE).await;

    cluster.cut(|from, to| from == 1 || to == 1);
    let response = old.raft.client_write_ff(1).await.unwrap();
    sleep(Duration::from_secs(2)).await;
    let last = new.write_and_snapshot(2).await;
    if purges {
        new.raft.trigger().purge_log(last).await.unwrap();
    }
    sleep(PAUSE).await;
    cluster.heal();

    let response = timeout(Duration::from_secs(60), response).await;
    assert_eq!(old.register.writes(), [2]);
    assert!(response.is_ok(), "BUG: no response a minute after the network has healed");
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(true).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(false).await;
}
