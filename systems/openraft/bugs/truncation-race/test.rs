//! A deposed leader's replication task sends the new leader's entries as if they followed its own.

use std::time::Duration;

use openraft_bugs::{Cluster, PAUSE};
use tokio::time::sleep;

/// Longer than a leader's lease, and than the backoff of a replication task.
const SECOND: Duration = Duration::from_secs(1);

async fn run(backs_off: bool) {
    let cluster = Cluster::of_size(5).await;
    let raft = |id| cluster.node(id).raft;
    (1..=5).for_each(|id| raft(id).runtime_config().elect(false));
    sleep(PAUSE).await;

    // Nodes 1 and 2 append 11 and 12. The others commit a blank entry, 31 and 32.
    cluster.cut(|from, to| (from <= 2) != (to <= 2));
    raft(1).client_write_ff(11).await.unwrap();
    raft(1).client_write_ff(12).await.unwrap();
    sleep(SECOND).await;
    raft(3).trigger().elect().await.unwrap();
    sleep(PAUSE).await;
    raft(3).client_write(31).await.unwrap();
    raft(3).client_write(32).await.unwrap();

    // Before node 1 retries its append of 13, node 3 replaces that entry with 32.
    if backs_off {
        cluster.refuse_next_append(2);
    }
    raft(1).client_write_ff(13).await.unwrap();
    sleep(PAUSE).await;
    cluster.cut(|from, to| from != 1 && to == 2);
    sleep(SECOND).await;

    // Node 2 campaigns, and needs two attempts to exceed the term of node 3.
    cluster.cut(|from, to| from == 3 || to == 3);
    for _ in 0..2 {
        sleep(SECOND).await;
        raft(2).trigger().elect().await.unwrap();
    }
    sleep(SECOND).await;
    cluster.heal();
    raft(3).runtime_config().elect(true);

    sleep(5 * SECOND).await;
    assert_eq!(cluster.node(3).register.writes(), [31, 32]);
    let writes = cluster.node(2).register.writes();
    assert!(writes == [31, 32], "BUG: node 2 has applied {writes:?} instead of [31, 32]");
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(true).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(false).await;
}
