//! A late last chunk completes a snapshot whose middle has not arrived.

use std::sync::mpsc::channel;
use std::time::Duration;

use openraft::Config;
use openraft_bugs::{Cluster, PAUSE};
use tokio::time::sleep;

/// Enough time for the leader to give up a transfer, and to start it again.
const RETRY: Duration = Duration::from_secs(5);

async fn run(restarts_follower: bool) {
    // Each write takes one chunk. Node 3 can get them only in a snapshot. The term does not change.
    let config = Config { snapshot_max_chunk_size: 8, enable_elect: false, ..Config::default() };
    let cluster = Cluster::with_config(3, config).await;
    let leader = cluster.node(1);
    cluster.lose_appends(Box::new(|to, _| to == 3));
    leader.raft.client_write(1).await.unwrap();
    leader.raft.client_write(2).await.unwrap();
    let last = leader.write_and_snapshot(3).await;
    leader.raft.trigger().purge_log(last).await.unwrap();
    sleep(PAUSE).await;
    cluster.heal();

    // The last chunk is delayed beyond its timeout.
    let (network, delayed) = channel();
    cluster.lose_chunks(Box::new(move |chunk| chunk.done && network.send(chunk.clone()).is_ok()));
    sleep(RETRY).await;
    if restarts_follower {
        cluster.restart(3).await;
    }

    // It arrives after the first chunk of a later attempt.
    cluster.lose_chunks(Box::new(|chunk| chunk.offset > 0));
    sleep(RETRY).await;
    let _ = cluster.node(3).raft.install_snapshot(delayed.try_recv().unwrap()).await;

    cluster.heal();
    sleep(RETRY).await;
    let writes = cluster.node(3).register.writes();
    assert!(writes == [1, 2, 3], "BUG: the follower has the writes {writes:?}");
}

#[tokio::test(start_paused = true)]
async fn bug() {
    run(true).await;
}

#[tokio::test(start_paused = true)]
async fn control() {
    run(false).await;
}
