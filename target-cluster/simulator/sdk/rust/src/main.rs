//! An example node to replace with your Raft. It is linearizable but not fault-tolerant: node 1
//! keeps the only copy of the data, and the other nodes redirect clients to it.
//!
//! `cargo doc -p labrys --open` lists everything that a node can do. For a complete adapter, see
//! the system raft-rs.

use std::sync::Arc;

use labrys::{Env, Input, Reply, Store, join_records};

const PRIMARY: u64 = 1;

struct Node {
    env: Arc<Env>,
    store: Store,
}

impl labrys::Node for Node {
    // Add a feature once the node reports its events, such as "state log apply durable messages".
    const FEATURES: &str = "";

    fn start(env: Arc<Env>) -> Node {
        let mut store = Store::default();
        for command in env.recover_records("log") {
            store.apply(&String::from_utf8_lossy(command));
        }
        Node { env, store }
    }

    // Also pass Input::Message and Input::Timer to your Raft; see Env::send and Env::set_timer.
    fn handle(&mut self, input: Input) {
        if let Input::Request { id, command } = input {
            let reply = self.execute(&command);
            self.env.reply(id, reply);
        }
    }
}

impl Node {
    // Propose the command to your Raft instead, and reply when it is applied.
    fn execute(&mut self, command: &str) -> Reply {
        if self.env.id != PRIMARY {
            return Reply::Redirect(Some(PRIMARY));
        }
        if !Store::is_read(command) {
            self.env.append("log", &join_records([command]));
            self.env.fsync(); // Without this line, a hunt finds lost writes.
        }
        Reply::Ok(self.store.apply(command))
    }
}

fn main() -> std::io::Result<()> {
    labrys::serve::<Node>()
}
