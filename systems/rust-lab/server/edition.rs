//! The editions in which `ApplyMsg` is an enum. For the others, the build uses ../old_edition.rs.

use super::{Service, store::Store};
use crate::raft::ApplyMsg;

pub fn deliver(service: &Service, store: &mut Store, message: ApplyMsg) {
    match message {
        ApplyMsg::Command { data, index, .. } => {
            let is_snapshot_due = service.apply(store, index, &data);
            if is_snapshot_due {
                service.node().snapshot(index, store.snapshot(index).as_bytes());
            }
        }
        ApplyMsg::Snapshot { data, term, index, .. }
            if index > 0 && service.node().cond_install_snapshot(term, index, &data) =>
        {
            store.install(index, &data);
        }
        _ => {}
    }
}
