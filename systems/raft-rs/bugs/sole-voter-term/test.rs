//! A sole voter replicates entries before its new term is durable. After a power loss it leads
//! that term again, and a learner keeps a different entry with the same index and term.

use raft::prelude::MessageType::*;
use raft::prelude::*;
use raft::storage::MemStorage;
use raft_rs_bugs::Cluster;

fn run(is_term_durable: bool) {
    let mut c = Cluster::new(&[1], &[2], Config::default());
    c.node(1).campaign().unwrap();
    c.node(1).propose(vec![], b"x".to_vec()).unwrap();
    for _ in 0..2 {
        c.begin_write(1);
        if let Some(append) = c.try_take(1, 2, MsgAppend) {
            c.step(append);
            let response = c.take(2, 1, MsgAppendResponse);
            c.node(1).step(response).unwrap();
        }
    }

    // Node 1 loses power before either write has completed.
    let disk = MemStorage::new_with_conf_state((vec![1], vec![2]));
    if is_term_durable {
        disk.wl().set_hardstate(HardState { term: 1, vote: 1, ..Default::default() });
    }
    c.start(1, disk);
    c.node(1).campaign().unwrap();
    c.node(1).propose(vec![], b"y".to_vec()).unwrap();
    c.settle(&[1, 2]);
    let (voter, learner) = (&c.applied[&(1, 2)], &c.applied[&(2, 2)]);
    assert!(voter == learner, "BUG: the voter applied {voter:?}, and the learner {learner:?}");
}

#[test]
fn bug() {
    run(false);
}

#[test]
fn control() {
    run(true);
}
