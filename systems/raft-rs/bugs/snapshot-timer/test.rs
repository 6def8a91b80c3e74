//! A follower panics if its election timer expires while it writes a snapshot asynchronously.

use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft_rs_bugs::Cluster;

fn run(is_written_in_time: bool) {
    let mut c = Cluster::led_by_1(&[1, 2, 3], Config::default());
    c.write(1, &[1, 2]);
    let last = c.write(1, &[1, 2]);
    c.node(1).store().wl().compact(last).unwrap();
    c.node(1).ping();
    c.deliver(1, 3, MsgHeartbeat);
    c.deliver(3, 1, MsgHeartbeatResponse);
    c.deliver(1, 3, MsgAppend);
    c.deliver(3, 1, MsgAppendResponse);
    let snapshot = c.take(1, 3, MsgSnapshot);

    c.node(3).step(snapshot).unwrap();
    let number = c.begin_write(3);
    if is_written_in_time {
        c.node(3).on_persist_ready(number);
        c.node(3).advance_apply();
    }
    c.expire_timer(3);
    assert_eq!(c.node(3).raft.state, raft::StateRole::Candidate);
}

#[test]
fn bug() {
    run(false);
}

#[test]
fn control() {
    run(true);
}
