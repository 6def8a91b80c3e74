//! A leader that is no longer a voter answers reads alone if exactly one voter is left.

use raft::prelude::ConfChangeType::*;
use raft::prelude::*;
use raft_rs_bugs::{change, Cluster};

fn run(voters: &[u64], removal: ConfChangeType) {
    let config = Config { check_quorum: true, ..Config::default() };
    let mut c = Cluster::led_by_1(voters, config);
    c.node(1).propose_conf_change(vec![], change(removal, 1)).unwrap();
    c.settle(voters);

    let others = &voters[1..];
    c.elect(2, others);
    let written = c.write(2, others);

    c.node(1).read_index(b"a".to_vec());
    c.assert_not_stale(1, b"a", written);
}

#[test]
fn bug_when_removed() {
    run(&[1, 2], RemoveNode);
}

#[test]
fn bug_when_demoted() {
    run(&[1, 2], AddLearnerNode);
}

#[test]
fn control_with_two_voters_left() {
    run(&[1, 2, 3], RemoveNode);
}
