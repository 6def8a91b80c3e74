//! A read request that arrives twice lets an old heartbeat response confirm a newer read.

use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft_rs_bugs::Cluster;

fn run(is_duplicated: bool) {
    let mut c = Cluster::led_by_1(&[1, 2, 3], Config::default());
    c.node(2).read_index(b"a".to_vec());
    let request = c.take(2, 1, MsgReadIndex);
    c.step(request.clone());
    c.deliver(1, 3, MsgHeartbeat);
    let late_response = c.take(3, 1, MsgHeartbeatResponse);
    c.settle(&[1, 2]);
    assert!(c.read_index(2, b"a").is_some());

    c.elect(2, &[2, 3]);
    let written = c.write(2, &[2, 3]);

    c.node(1).read_index(b"b".to_vec());
    if is_duplicated {
        c.step(request);
    }
    c.step(late_response);
    c.assert_not_stale(1, b"b", written);
}

#[test]
fn bug() {
    run(true);
}

#[test]
fn control() {
    run(false);
}
