//! A node in term 0 panics when it refuses a pre-vote because of its higher priority.

use raft::prelude::*;
use raft_rs_bugs::Cluster;

fn first_election(priority: i64, term: u64) {
    let mut c = Cluster::new(&[1, 2, 3], &[], Config { pre_vote: true, ..Config::default() });
    for id in [1, 2, 3] {
        let storage = (**c.node(id).store()).clone();
        storage.wl().mut_hard_state().term = term;
        c.start(id, storage);
    }
    c.node(2).set_priority(priority);

    // The vote of node 3 suffices.
    c.elect(1, &[1, 2, 3]);
}

#[test]
fn bug() {
    first_election(1, 0);
}

#[test]
fn control_equal_priorities() {
    first_election(0, 0);
}

#[test]
fn control_term_1() {
    first_election(1, 1);
}
