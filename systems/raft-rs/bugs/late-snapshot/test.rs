//! A follower that has requested a snapshot installs an older one, and loses a committed entry.

use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft_rs_bugs::Cluster;

fn run(requests_snapshot: bool) {
    let mut c = Cluster::led_by_1(&[1, 2, 3], Config::default());
    let mut delayed = Vec::new();
    for _ in 0..2 {
        c.node(1).propose(vec![], b"write".to_vec()).unwrap();
        delayed.push(c.take(1, 3, MsgAppend));
        c.settle(&[1, 2]);
    }
    let last = c.node(1).raft.raft_log.applied;
    c.node(1).store().wl().compact(last).unwrap();
    c.node(1).ping();
    c.deliver(1, 3, MsgHeartbeat);
    c.deliver(3, 1, MsgHeartbeatResponse);
    c.deliver(1, 3, MsgAppend);
    c.deliver(3, 1, MsgAppendResponse);
    let late = c.take(1, 3, MsgSnapshot);

    // The delayed entries arrive before the snapshot.
    delayed.into_iter().for_each(|append| c.step(append));
    c.settle(&[1, 2, 3]);

    // Nodes 1 and 3 commit x. Node 1 stops before it tells node 3 so.
    c.node(1).propose(vec![], b"x".to_vec()).unwrap();
    c.deliver(1, 3, MsgAppend);
    c.deliver(3, 1, MsgAppendResponse);
    assert_eq!(c.applied[&(1, last + 1)], "x");

    if requests_snapshot {
        c.node(3).request_snapshot().unwrap();
    }
    c.step(late);
    c.elect(3, &[2, 3]);
    assert_eq!(c.applied[&(3, last + 1)], "x", "BUG: node 3 has replaced a committed entry");
}

#[test]
fn bug() {
    run(true);
}

#[test]
fn control() {
    run(false);
}
