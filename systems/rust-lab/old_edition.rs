//! The editions in which `ApplyMsg` is a struct. They have no interface for snapshots.

use super::{Service, store::Store};
use crate::raft::ApplyMsg;

pub fn deliver(service: &Service, store: &mut Store, message: ApplyMsg) {
    if message.command_valid {
        service.apply(store, message.command_index, &message.command);
    }
}
