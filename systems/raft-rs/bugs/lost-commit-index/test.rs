//! A node that has stored two configuration changes without its commit index is elected by the old voters.

use raft::prelude::ConfChangeType::*;
use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft::storage::MemStorage;
use raft_rs_bugs::{Cluster, change};

fn run(stores_hard_state: bool) {
    let config = Config { max_size_per_msg: 1024, ..Config::default() };
    let mut c = Cluster::led_by_1(&[1, 2, 3], config);
    // Node 1 becomes the only voter while node 3 is cut off.
    for id in [3, 2] {
        c.node(1).propose_conf_change(vec![], change(AddLearnerNode, id)).unwrap();
        c.settle(&[1, 2]);
    }

    // Node 3 catches up, and crashes while it handles that Ready.
    c.node(1).report_unreachable(3);
    c.node(1).ping();
    c.deliver(1, 3, MsgHeartbeat);
    c.deliver(3, 1, MsgHeartbeatResponse);
    let append = c.take(1, 3, MsgAppend);
    c.node(3).step(append).unwrap();
    let ready = c.node(3).ready();
    let storage = MemStorage::clone(c.node(3).store());
    storage.wl().append(ready.entries()).unwrap();
    if stores_hard_state {
        storage.wl().set_hardstate(ready.hs().unwrap().clone());
    }
    c.start(3, storage);

    let index = c.write(1, &[1]);
    c.expire_timer(3);
    c.settle(&[2, 3]);
    c.expire_timer(3);
    c.settle(&[2, 3]);
    let other = c.applied.get(&(3, index));
    assert!(other.is_none(), "BUG: node 1 has applied a write at {index}, and node 3 {other:?}");
}

#[test]
fn bug() {
    run(false);
}

#[test]
fn control() {
    run(true);
}
