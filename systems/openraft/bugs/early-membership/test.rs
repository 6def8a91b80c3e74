//! Two leaders leave a joint configuration for different halves, and both commit writes.

use std::time::Duration;

use openraft::entry::RaftPayload;
use openraft_bugs::{Cluster, PAUSE};
use tokio::time::{sleep, timeout};

/// Longer than a leader's lease.
const SECOND: Duration = Duration::from_secs(1);

async fn run(loses_blank_entry: bool) {
    let cluster = Cluster::of_size(5).await;
    let raft = |id| cluster.node(id).raft;
    (1..=5).for_each(|id| raft(id).runtime_config().elect(false));
    raft(1).change_membership([1, 2, 3], true).await.unwrap();
    sleep(PAUSE).await;

    // Node 1 commits the joint configuration, but the final one reaches nobody.
    cluster.lose_appends(Box::new(|_, request| {
        let mut configs = request.entries.iter().filter_map(|entry| entry.get_membership());
        configs.any(|config| config.get_joint_config().len() == 1)
    }));
    timeout(SECOND, raft(1).change_membership([1, 4, 5], true)).await.unwrap_err();
    cluster.cut(|from, to| from == 1 || to == 1);
    sleep(SECOND).await;

    // Both halves elect node 2, which is then asked to revert the change.
    cluster.lose_appends(Box::new(move |to, _| loses_blank_entry && to >= 4));
    raft(2).trigger().elect().await.unwrap();
    sleep(SECOND).await;
    assert_eq!(raft(2).current_leader().await, Some(2));
    cluster.heal();
    cluster.cut(|from, to| matches!(from, 2 | 3) != matches!(to, 2 | 3));
    let _ = timeout(SECOND, raft(2).change_membership([1, 2, 3], true)).await;

    sleep(SECOND).await;
    raft(1).trigger().elect().await.unwrap();
    sleep(SECOND).await;
    for id in [1, 2] {
        let _ = timeout(SECOND, raft(id).client_write(10 * id)).await;
    }
    let [first, second] = [1, 2].map(|id| cluster.node(id).register.writes());
    assert!(!first.is_empty() || !second.is_empty(), "neither side has committed its write");
    assert!(
        first.is_empty() || second.is_empty(),
        "BUG: node 1 has applied {first:?}, and node 2 has applied {second:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(true).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(false).await;
}
