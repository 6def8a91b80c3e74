//! This adapter connects a library to the Labrys simulator.
//!
//! It starts as a placeholder, which is not Raft: node 1 keeps the only copy of the data, and sends
//! heartbeats so that the other nodes can redirect clients to it. The comments say where
//! your library goes. For the API, run `cargo doc -p labrys --open`.

use std::sync::Arc;
use std::time::Duration;

use labrys::{Env, Input, Reply, Store, Summary, join_records};

const PRIMARY: u64 = 1;
const TICK_TIMER: u32 = 0;
const TICK_INTERVAL: Duration = Duration::from_millis(50);

struct Node {
    env: Arc<Env>,
    store: Store,
    leader: Option<u64>,
}

fn main() -> std::io::Result<()> {
    labrys::serve::<Node>()
}

impl labrys::Node for Node {
    // Events: name each feature once the node reports it, as in "state log apply".
    const FEATURES: &str = "";

    // Create your Raft here, from env.id, env.voters and env.seed.
    fn start(env: Arc<Env>) -> Node {
        let (mut store, leader) = (Store::default(), None);
        // Storage: only files survive a crash. Recover the term, the vote and the log.
        for command in env.recover_records("log") {
            store.apply(&String::from_utf8_lossy(command));
        }
        env.set_timer(TICK_TIMER, TICK_INTERVAL);
        Node { env, store, leader }
    }

    fn handle(&mut self, input: Input) {
        match input {
            Input::Timer(_) => self.tick(),
            // Transport: decode the message, and pass it to your Raft.
            Input::Message { from, data: _ } => self.leader = Some(from),
            Input::Request { id, command } => self.request(id, &command),
            _ => unreachable!("unexpected input {input:?}"),
        }
    }
}

impl Node {
    // Timers: tick your Raft.
    fn tick(&mut self) {
        self.env.set_timer(TICK_TIMER, TICK_INTERVAL);
        for &peer in &self.env.voters {
            if self.env.id == PRIMARY && peer != PRIMARY {
                // Transport: after every input, encode and send the messages of your Raft.
                self.env.send(peer, b"heartbeat", Summary::Other);
            }
        }
    }

    // Propose the command with its ID instead, and reply when that entry is applied.
    fn request(&mut self, id: u64, command: &str) {
        if self.env.id != PRIMARY {
            return self.env.reply(id, Reply::Redirect(self.leader));
        }
        if !Store::is_read(command) {
            // Storage: write and sync exactly when your Raft asks for it.
            self.env.append("log", &join_records([command]));
            self.env.fsync(); // Without this line, a hunt finds lost writes.
        }
        // Events: report Event::Entry, State and Apply before what depends on them is sent.
        self.env.reply(id, Reply::Ok(self.store.apply(command)));
    }
}

/// Runs the files that `labrys keep` has written to `testdata/labrys`.
#[test]
fn regressions() {
    labrys::replay("@NAME@.yaml");
}
