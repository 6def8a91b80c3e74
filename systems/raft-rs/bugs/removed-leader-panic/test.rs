//! A leader that has removed itself panics when it commits or persists a later entry.

use raft::prelude::ConfChangeType::*;
use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft_rs_bugs::{change, Cluster};

fn commit_after_removal(removed: u64) {
    let mut c = Cluster::led_by_1(&[1, 2, 3], Config::default());
    c.node(1).propose_conf_change(vec![], change(RemoveNode, removed)).unwrap();
    c.node(1).propose(vec![], b"x".to_vec()).unwrap();
    c.settle(&[1, 2, 3]);
    assert_eq!(c.applied[&(2, 3)], "x");
}

fn persist_after_removal(removed: u64) {
    let mut c = Cluster::led_by_1(&[1, 2, 3], Config::default());
    c.node(1).propose_conf_change(vec![], change(RemoveNode, removed)).unwrap();
    c.deliver(1, 2, MsgAppend);
    let response = c.take(2, 1, MsgAppendResponse);

    // One Ready has both the new entry and the committed removal.
    c.node(1).propose(vec![], b"x".to_vec()).unwrap();
    c.step(response);
    c.settle(&[1, 2, 3]);
    assert_eq!(c.applied[&(2, 3)], "x");
}

#[test]
fn bug_on_commit() {
    commit_after_removal(1);
}

#[test]
fn bug_on_persist() {
    persist_after_removal(1);
}

#[test]
fn control() {
    commit_after_removal(3);
    persist_after_removal(3);
}
