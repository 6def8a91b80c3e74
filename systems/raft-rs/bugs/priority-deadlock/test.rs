//! A node that can't win an election refuses its vote to candidates of a lower priority.

use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft_rs_bugs::{change, Cluster};

/// Runs for 50 election timeouts, and loses no message among the given nodes.
fn assert_recovers(mut c: Cluster, connected: &[u64]) {
    for _ in 0..50 * Config::default().election_tick {
        for &id in connected {
            c.node(id).tick();
        }
        c.settle(connected);
    }
    let leader = connected.iter().find(|&&id| c.node(id).raft.state == raft::StateRole::Leader);
    c.write(*leader.expect("BUG: there is still no leader"), connected);
}

fn stale_log(priority: i64) {
    let mut c = Cluster::led_by_1(&[1, 2, 3], Config::default());
    c.node(1).set_priority(priority);

    // Entry 2 has term 1 on node 1, and term 2 on the others. Then node 2 stops.
    c.node(1).propose(vec![], b"x".to_vec()).unwrap();
    c.settle(&[1]);
    c.elect(2, &[2, 3]);
    assert_recovers(c, &[1, 3]);
}

fn demoted_voter(priority: i64, misses_term: bool) {
    let mut c = Cluster::led_by_1(&[1, 2, 3, 4], Config { pre_vote: true, ..Config::default() });
    c.node(4).set_priority(priority);

    // All nodes store the demotion of node 4. Nodes 2 and 3 don't learn that it is committed.
    c.node(1).propose_conf_change(vec![], change(ConfChangeType::AddLearnerNode, 4)).unwrap();
    for id in [2, 3, 4] {
        c.deliver(1, id, MsgAppend);
        c.deliver(id, 1, MsgAppendResponse);
    }
    c.settle(&[1, 4]);
    assert!(!c.node(4).raft.promotable());

    // Node 1 makes node 2 campaign in term 2, and stops.
    c.node(1).transfer_leader(2);
    c.deliver(1, 2, MsgTimeoutNow);
    if misses_term {
        c.take(2, 4, MsgRequestVote);
    }
    assert_recovers(c, &[2, 3, 4]);
}

#[test]
fn bug_demoted_voter() {
    demoted_voter(1, true);
}

#[test]
fn bug_stale_log() {
    stale_log(1);
}

#[test]
fn control_demoted_voter() {
    demoted_voter(0, true);
}

#[test]
fn control_demoted_voter_in_same_term() {
    demoted_voter(1, false);
}

#[test]
fn control_stale_log() {
    stale_log(0);
}
