//! This adapter connects a library to the Labrys simulator.
//!
//! It starts as a placeholder, which is not Raft: node 1 keeps the only copy of the data, and sends
//! heartbeats so that the other nodes can redirect clients to it. The comments say where
//! your library goes. For the API, run `cargo doc -p labrys --open`.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use labrys::tokio::{Context, Message, Service};
use labrys::{Input, Reply, Store, join_records};
use tokio::sync::Mutex;
use tokio::time::{sleep, timeout};

const PRIMARY: u64 = 1;
const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(100);

struct Node {
    env: Arc<Context>,
    store: Mutex<Store>,
    leader: OnceLock<u64>,
}

// Each node gets its own runtime, so this is not a #[tokio::main].
fn main() -> std::io::Result<()> {
    labrys::tokio::serve::<Node>()
}

impl Service for Node {
    // Events: name each feature once the node reports it, as in "state log apply".
    const FEATURES: &str = "";

    // Start your Raft here, from env.id and env.voters.
    async fn start(env: Arc<Context>) -> Node {
        let (mut store, leader) = (Mutex::new(Store::default()), OnceLock::new());
        // Storage: only files survive a crash. Recover the term, the vote and the log.
        for command in env.recover_records("log") {
            store.get_mut().apply(&String::from_utf8_lossy(command));
        }
        for &peer in &env.voters {
            if env.id == PRIMARY && peer != PRIMARY {
                tokio::spawn(send_heartbeats(env.clone(), peer));
            }
        }
        Node { env, store, leader }
    }

    // Transport: decode the request, pass it to your Raft, and return its response.
    async fn call(&self, from: u64, _data: &[u8]) -> Option<Message> {
        self.leader.get_or_init(|| from);
        Some(Message::new("ok"))
    }

    // Propose the command instead, and wait until it is applied. If it may still be applied after
    // an error, return Reply::Unknown.
    async fn request(&self, request: Input) -> Reply {
        let Input::Request { command, .. } = request else {
            unreachable!("no feature enables the input {request:?}")
        };
        if self.env.id != PRIMARY {
            return Reply::Redirect(self.leader.get().copied());
        }
        let mut store = self.store.lock().await;
        if !Store::is_read(&command) {
            // Storage: implement that of your Raft with these calls.
            self.env.append("log", &join_records([&command]));
            self.env.sync().await; // Without this line, a hunt finds lost writes.
        }
        // Events: report Event::Entry in your storage, and Event::Apply in your state machine.
        Reply::Ok(store.apply(&command))
    }
}

async fn send_heartbeats(env: Arc<Context>, peer: u64) {
    loop {
        // Transport: implement that of your Raft with call, or with send for one-way messages.
        let response = env.call(peer, Message::new("heartbeat"));
        // Timers: all clocks are virtual, so the timers of your Raft need no change.
        let _ = timeout(HEARTBEAT_INTERVAL, response).await;
        sleep(HEARTBEAT_INTERVAL).await;
    }
}

/// Runs the files that `labrys keep` has written to `testdata/labrys`.
#[test]
fn regressions() {
    labrys::replay("@NAME@.yaml");
}
