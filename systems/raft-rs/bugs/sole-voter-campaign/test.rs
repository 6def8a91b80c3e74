//! A follower that has become the only voter panics if it campaigns while it writes an entry.

use raft::prelude::ConfChangeType::*;
use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft_rs_bugs::{change, Cluster};

fn run(is_written_in_time: bool) {
    let mut c = Cluster::led_by_1(&[1, 2], Config::default());
    c.node(1).propose_conf_change(vec![], change(RemoveNode, 1)).unwrap();
    c.deliver(1, 2, MsgAppend);
    c.node(1).propose(vec![], b"x".to_vec()).unwrap();
    let entry = c.take(1, 2, MsgAppend);
    c.deliver(2, 1, MsgAppendResponse);
    let commit = c.take(1, 2, MsgAppend);

    // Node 1 stops. Node 2 applies the removal, and starts to write the entry after it.
    c.node(2).step(entry).unwrap();
    c.node(2).step(commit).unwrap();
    let number = c.begin_write(2);
    c.node(2).advance_apply();
    if !is_written_in_time {
        c.expire_timer(2);
    }
    c.node(2).on_persist_ready(number);
    c.expire_timer(2);
    c.settle(&[2]);
    assert_eq!(c.applied[&(2, 3)], "x");
}

#[test]
fn bug() {
    run(false);
}

#[test]
fn control() {
    run(true);
}

fn run_with_requested_snapshot(is_written_in_time: bool) {
    let mut c = Cluster::led_by_1(&[1, 2], Config::default());
    c.node(1).propose_conf_change(vec![], change(AddLearnerNode, 1)).unwrap();
    c.settle(&[1, 2]);
    c.node(2).request_snapshot().unwrap();
    c.deliver(2, 1, MsgAppendResponse);
    let snapshot = c.take(1, 2, MsgSnapshot);

    // Node 1 stops. The snapshot ends at the last entry of node 2, which is already durable.
    c.node(2).step(snapshot).unwrap();
    let number = c.begin_write(2);
    if is_written_in_time {
        c.node(2).on_persist_ready(number);
    }
    c.expire_timer(2);
    c.write(2, &[2]);
}

#[test]
fn bug_with_requested_snapshot() {
    run_with_requested_snapshot(false);
}

#[test]
fn control_with_requested_snapshot() {
    run_with_requested_snapshot(true);
}
