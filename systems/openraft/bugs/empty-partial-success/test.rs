//! A leader panics if the network sends none of the first entries, and reports a partial success.

use std::time::Duration;

use openraft::EmptyNode;
use openraft_bugs::{Cluster, Log, Register};
use tokio::time::sleep;

const CATCH_UP: Duration = Duration::from_secs(1);

/// Adds a learner. Of the append that starts at `first`, the network sends only `count` entries.
async fn run(first: u64, count: usize) {
    let cluster = Cluster::led_by_1().await;
    let leader = cluster.node(1).raft;
    cluster.start(4, Log::default(), Register::default()).await;
    cluster.shorten_append(4, first, count);
    if let Err(error) = leader.add_learner(4, EmptyNode {}, true).await {
        panic!("BUG: the leader has stopped: {error}");
    }

    sleep(CATCH_UP).await;
    leader.client_write(7).await.unwrap();
    sleep(CATCH_UP).await;
    assert!(cluster.has_shortened_append());
    assert_eq!(cluster.node(4).register.writes(), [7]);
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(0, 0).await;
}

#[tokio::test(start_paused = true)]
async fn control_later_append() {
    run(3, 0).await;
}

#[tokio::test(start_paused = true)]
async fn control_one_entry() {
    run(0, 1).await;
}
