//! A restarted leader resumes its term, and serves reads before it has recovered its commit index.

use std::time::Duration;

use openraft_bugs::{Cluster, SaveCommitted};
use tokio::time::sleep;

/// Enough entries that the leader needs several round trips to find the end of a follower's log.
const WRITES: u64 = 1000;

async fn cluster_after_writes(save_committed: SaveCommitted) -> Cluster {
    let cluster = Cluster::led_by_1().await;
    cluster.node(1).log.set_save_committed(save_committed);
    for value in 1..=WRITES {
        cluster.node(1).raft.client_write(value).await.unwrap();
    }
    cluster
}

async fn read_after_write(save_committed: SaveCommitted) {
    let cluster = cluster_after_writes(save_committed).await;
    cluster.restart(1).await;
    let value = cluster.node(1).read().await;
    assert!(value == WRITES, "a read missed a completed write");
}

async fn read_after_follower_read(last_save: SaveCommitted) {
    let cluster = cluster_after_writes(SaveCommitted::Durable).await;
    let (leader, follower) = (cluster.node(1), cluster.node(2));

    // A read on the follower overlaps one more write, and sees it.
    let index = leader.raft.get_read_log_id().await.unwrap().0.map(|id| id.index);
    leader.log.set_save_committed(last_save);
    let _response = leader.raft.client_write_ff(WRITES + 1).await.unwrap();
    sleep(Duration::from_millis(20)).await;
    follower.raft.wait(None).applied_index_at_least(index, "read").await.unwrap();
    let first = follower.register.value();
    assert_eq!(first, WRITES + 1);

    cluster.restart(1).await;
    let second = cluster.node(1).read().await;
    assert!(second == first, "BUG: a read returned {second} after another returned {first}");
}

#[tokio::test(start_paused = true)]
async fn bug() {
    read_after_follower_read(SaveCommitted::Interrupted).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    read_after_follower_read(SaveCommitted::Durable).await;
}

/// Fails, but the documentation of `save_committed` warns of it.
#[tokio::test(start_paused = true)]
async fn documented_without_save_committed() {
    read_after_write(SaveCommitted::Skipped).await;
}

#[tokio::test(start_paused = true)]
async fn control_with_save_committed() {
    read_after_write(SaveCommitted::Durable).await;
}
