//! A deposed leader whose removal is only in its own log neither campaigns nor grants its vote.

use std::time::Duration;

use openraft::LogIdOptionExt;
use openraft_bugs::Cluster;
use tokio::time::{sleep, timeout};

async fn run(voters: &[u64], stays_learner: bool) {
    let cluster = Cluster::led_by_1().await;
    let leader = cluster.node(1).raft;
    let last = leader.change_membership(voters.to_vec(), true).await.unwrap().log_id;

    // Appends are lost for two seconds, from the commit of the joint configuration on.
    let joint = Some(last.index + 1);
    cluster.lose_appends(Box::new(move |_, append| append.leader_commit.index() >= joint));
    let removal = leader.change_membership(voters[1..].to_vec(), stays_learner);
    let _ = timeout(Duration::from_secs(2), removal).await;
    cluster.heal();

    sleep(Duration::from_secs(60)).await;
    for &id in voters {
        if cluster.node(id).raft.client_write(1).await.is_ok() {
            return;
        }
        assert!(cluster.node(id).raft.is_initialized().await.unwrap());
    }
    panic!("BUG: no node accepts a write a minute after the network has healed");
}

#[tokio::test(start_paused = true)]
async fn bug_when_removed() {
    run(&[1, 2], false).await;
}

#[tokio::test(start_paused = true)]
async fn bug_when_demoted() {
    run(&[1, 2], true).await;
}

#[tokio::test(start_paused = true)]
async fn control_with_three_voters() {
    run(&[1, 2, 3], false).await;
}
