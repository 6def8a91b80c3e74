//! A read waits for the index of a blank entry that a later leader has truncated.

use std::time::Duration;

use openraft_bugs::{Cluster, PAUSE};
use tokio::time::{sleep, timeout};

const ELECTION: Duration = Duration::from_secs(2);

async fn run(later_writes: u64) {
    let cluster = Cluster::led_by_1().await;
    let (old, new) = (cluster.node(1), cluster.node(2));
    new.raft.runtime_config().elect(false);
    cluster.node(3).raft.runtime_config().elect(false);
    sleep(PAUSE).await;

    // After failed campaigns, node 1 leads again. Its blank entry follows five that only it has.
    cluster.lose_appends(Box::new(|_, request| !request.entries.is_empty()));
    for value in 0..5 {
        old.raft.client_write_ff(value).await.unwrap();
    }
    cluster.cut(|from, _| from != 1);
    for id in [2, 3] {
        cluster.node(id).raft.trigger().elect().await.unwrap();
    }
    old.raft.ensure_linearizable().await.unwrap_err();
    sleep(ELECTION).await;
    let reader = old.clone();
    let read = tokio::spawn(async move { reader.read().await });
    sleep(PAUSE).await;

    cluster.heal();
    cluster.cut(|from, to| from == 1 || to == 1);
    new.raft.runtime_config().elect(true);
    sleep(ELECTION).await;
    for _ in 0..later_writes {
        new.raft.client_write(9).await.unwrap();
    }
    assert!(!read.is_finished());
    cluster.heal();

    let response = timeout(Duration::from_secs(60), read).await;
    sleep(ELECTION).await;
    assert_eq!(old.register.value(), 9);
    assert!(response.is_ok(), "BUG: no response a minute after the network has healed");
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(1).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(10).await;
}
