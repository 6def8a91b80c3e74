//! A follower waits for a snapshot at an index that the leader can't commit without it.

use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft_rs_bugs::Cluster;

/// Both followers store entry 2. Their acknowledgments are in transit.
fn replicate() -> Cluster {
    let config = Config { check_quorum: true, ..Config::default() };
    let mut c = Cluster::led_by_1(&[1, 2, 3], config);
    c.node(1).propose(vec![], b"x".to_vec()).unwrap();
    c.deliver(1, 2, MsgAppend);
    c.deliver(1, 3, MsgAppend);
    c
}

/// Runs for 50 election timeouts, and loses no message among the given nodes.
fn assert_commits(mut c: Cluster, leader: u64, connected: &[u64]) {
    for _ in 0..50 * Config::default().election_tick {
        for &id in connected {
            c.node(id).tick();
        }
        c.settle(connected);
    }
    assert_eq!(c.node(leader).raft.state, raft::StateRole::Leader);
    assert!(c.applied.contains_key(&(leader, 2)), "BUG: entry 2 is still not committed");
}

fn same_leader(loses_acknowledgments: bool) {
    let mut c = replicate();
    for id in [2, 3] {
        if loses_acknowledgments {
            c.take(id, 1, MsgAppendResponse);
        }
        c.node(id).request_snapshot().unwrap();
    }
    assert_commits(c, 1, &[1, 2, 3]);
}

fn new_leader(requests_snapshot: bool) {
    let mut c = replicate();
    if requests_snapshot {
        c.node(3).request_snapshot().unwrap();
    }
    c.elect(2, &[2, 3]);
    assert_commits(c, 2, &[2, 3]);
}

#[test]
fn bug_new_leader() {
    new_leader(true);
}

#[test]
fn bug_same_leader() {
    same_leader(true);
}

#[test]
fn control_new_leader() {
    new_leader(false);
}

#[test]
fn control_same_leader() {
    same_leader(false);
}
