//! The harness for the `test.rs` of each bug in openraft. Copy that file to `tests/bug.rs`, and run
//! `cargo test`. Tests named `bug` expect the correct behavior, and fail. Their controls pass.

mod cluster;
mod storage;

use std::io::Cursor;
use std::time::Duration;

use openraft::EmptyNode;

pub use cluster::{Cluster, Node};
pub use storage::{Log, Register, SaveCommitted};

openraft::declare_raft_types!(pub Types: D = u64, R = (), Node = EmptyNode);

/// Enough time for a few round trips.
pub const PAUSE: Duration = Duration::from_millis(10);
