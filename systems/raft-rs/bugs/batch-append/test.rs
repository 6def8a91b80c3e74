//! With `batch_append`, entries are added to a queued empty append whose index does not precede
//! them. The follower then acknowledges entries that it does not have.

use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft_rs_bugs::Cluster;

fn run(batch_append: bool) {
    let config = Config { batch_append, max_size_per_msg: 1 << 20, ..Config::default() };
    let mut c = Cluster::led_by_1(&[1, 2, 3], config);
    c.node(1).ping();
    c.deliver(1, 2, MsgHeartbeat);
    let heartbeat_response = c.take(2, 1, MsgHeartbeatResponse);
    c.node(1).propose(vec![], b"a".to_vec()).unwrap();
    c.deliver(1, 2, MsgAppend);

    // Three calls before one Ready. The first queues an empty append after entry 2, the second
    // goes back to probing, and the third sends the entries 2 and 3.
    c.node(1).step(heartbeat_response).unwrap();
    c.node(1).report_unreachable(2);
    c.node(1).propose(vec![], b"b".to_vec()).unwrap();
    c.settle(&[1, 2]);

    // Node 1 is cut off, so it must not commit anything more.
    c.node(1).propose(vec![], b"c".to_vec()).unwrap();
    c.settle(&[1]);
    let applied = c.applied.get(&(1, 4));
    assert!(applied.is_none(), "BUG: an isolated leader has committed {applied:?}");
}

#[test]
fn bug() {
    run(true);
}

#[test]
fn control() {
    run(false);
}
