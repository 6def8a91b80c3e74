//! Connects a Raft implementation to the Labrys simulator: implement [`Node`], and call [`serve`].
//!
//! For a library that runs on tokio, enable the Cargo feature `tokio`, and use the module of that
//! name. [`replay()`] runs regression tests. To create an adapter, run
//! `labrys systems new labrys --simulated` in the library's project.
//!
//! A node does everything through its [`Env`]. This one is a durable store for a cluster of one:
//!
//! ```no_run
//! use std::sync::Arc;
//!
//! use labrys::{Env, Input, Node, Reply, Store, join_records};
//!
//! struct Single(Arc<Env>, Store);
//!
//! impl Node for Single {
//!     const FEATURES: &str = "";
//!
//!     fn start(env: Arc<Env>) -> Single {
//!         let mut store = Store::default();
//!         for command in env.recover_records("log") {
//!             store.apply(&String::from_utf8_lossy(command));
//!         }
//!         Single(env, store)
//!     }
//!
//!     fn handle(&mut self, input: Input) {
//!         let Single(env, store) = self;
//!         if let Input::Request { id, command } = input {
//!             env.append("log", &join_records([&command]));
//!             env.fsync();
//!             env.reply(id, Reply::Ok(store.apply(&command)));
//!         }
//!     }
//! }
//!
//! fn main() -> std::io::Result<()> {
//!     labrys::serve::<Single>()
//! }
//! ```
//!
//! # Features of a node
//!
//! Labrys always checks linearizability, recovery and crashes. Each word in [`Node::FEATURES`]
//! enables more invariants or faults:
//!
//! | Feature | What the node reports or handles |
//! |---|---|
//! | `state` | [`Event::State`] |
//! | `log` | [`Event::Entry`], [`Event::Truncate`], [`Event::Snapshot`] |
//! | `apply` | [`Event::Apply`], [`Event::Restore`] |
//! | `messages` | A [`Summary`] of each message |
//! | `durable` | [`Event::Durable`] |
//! | `members`, `learners` | [`Input::Members`], [`Event::Voters`] |
//! | `config-at-append`, `config-at-commit` or `config-at-apply` | [`Event::Config`] |
//! | `transfer`, `snapshot`, `campaign` | The [`Input`] of that name |
//!
//! `docs/reference/simulator-protocol.md` in Labrys defines all features and events.

mod bug;
mod env;
mod input;
mod output;
mod replay;
mod shared;
mod stack;
mod store;
#[cfg(feature = "tokio")]
pub mod tokio;

use std::collections::BTreeMap;
use std::ffi::c_int;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Write};
use std::marker::PhantomData;
use std::panic::{self, AssertUnwindSafe};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, OnceLock};

pub use bug::Bug;
pub use env::Env;
pub use input::Input;
pub use output::{Event, Position, Reply, Role, Summary, Vote};
pub use replay::replay;
#[doc(hidden)]
pub use shared::step_in_place;
pub use store::{Store, hash, join_records, split_records};

use input::Words;
use output::{Text, emit};

static IS_ABORTING: AtomicBool = AtomicBool::new(false);
static OUTPUTS: OnceLock<File> = OnceLock::new();

/// A simulated node, from one start to the next crash. A panic crashes the node.
///
/// It must be deterministic: no threads, system clocks, real files, global state or unseeded
/// randomness, and no outputs that depend on the iteration order of a `HashMap`.
pub trait Node {
    /// The [features](crate#features-of-a-node) that the node implements, separated by spaces.
    const FEATURES: &str;

    /// Starts or restarts the node. Only its files survive a crash.
    fn start(env: Arc<Env>) -> Self;

    /// Handles one input, in no virtual time. A request may be answered in a later call.
    fn handle(&mut self, input: Input);
}

/// Connects to Labrys, and hosts all nodes until the connection closes.
pub fn serve<N: Node>() -> io::Result<()> {
    let mut host = Host::<N>::connect()?;
    while host.serve_nodes()? {}
    Ok(())
}

/// Ends the program because of an error that is not a bug in the system under test, such as an
/// invalid setting. Labrys shows the reason and the stack, and the run has no verdict.
pub fn abort(reason: &str) -> ! {
    IS_ABORTING.store(true, Relaxed);
    let report = stack::describe(reason, None);
    let is_sent = |mut pipe: &File| writeln!(pipe, "abort{}", Text(&report)).is_ok();
    if !OUTPUTS.get().is_some_and(is_sent) {
        eprintln!("{report}");
    }
    std::process::exit(2)
}

/// Returns whether a panic or an [`abort`] is being reported, which reads debug information.
#[cfg(feature = "tokio")]
fn is_failing() -> bool {
    std::thread::panicking() || IS_ABORTING.load(Relaxed)
}

/// Unlike `catch_unwind`, a hook sees the stack, and panics that an async runtime catches.
fn report_panics() {
    panic::set_hook(Box::new(|info| {
        let message = format!("panic: {}", info.payload_as_str().unwrap_or_default());
        let report = stack::describe(&message, info.location());
        emit!("crash{}", Text(&report));
    }));
}

/// Prints the stack on SIGQUIT, which Labrys sends when a step hangs.
fn report_hangs() {
    const SIGQUIT: c_int = 3;
    unsafe extern "C" {
        fn signal(number: c_int, handler: extern "C" fn(c_int)) -> usize;
    }
    extern "C" fn print_stack(_: c_int) {
        IS_ABORTING.store(true, Relaxed);
        eprintln!(
            "{}",
            stack::describe("Stack (most recent call first):", None).replace('\t', "\n")
        );
        std::process::exit(2)
    }
    // SAFETY: the handler is not async-signal-safe, but it never returns to the interrupted code,
    // and Labrys kills the process if it deadlocks.
    unsafe { signal(SIGQUIT, print_stack) };
}

/// The running nodes, by their numbers.
#[doc(hidden)]
pub type Nodes<N> = BTreeMap<u64, (Arc<Env>, N)>;

/// The connection to Labrys.
struct Host<N> {
    inputs: BufReader<File>,
    outputs: &'static File,
    node: PhantomData<N>,
}

impl<N: Node> Host<N> {
    fn connect() -> io::Result<Self> {
        let path = |name| {
            std::env::var_os(name).ok_or_else(|| {
                io::Error::other(format!("{name} is not set; start this program with labrys"))
            })
        };
        let inputs = BufReader::new(File::open(path("LABRYS_INPUT")?)?);
        let mut outputs = File::options().write(true).open(path("LABRYS_OUTPUT")?)?;
        writeln!(outputs, "labrys 1{}", Text(N::FEATURES))?;
        report_panics();
        Ok(Host { inputs, outputs: OUTPUTS.get_or_init(|| outputs), node: PhantomData })
    }

    /// Handles inputs until all nodes have stopped. Returns false if the connection has closed.
    fn serve_nodes(&mut self) -> io::Result<bool> {
        report_hangs();
        let (mut nodes, mut line) = (BTreeMap::new(), String::new());
        while self.inputs.read_line(&mut line)? > 0 {
            if line.starts_with("debug ") {
                writeln!(self.outputs, "gdb {}", std::process::id())?;
                line.clear();
                continue;
            }
            Self::handle(&mut nodes, &line);
            io::stdout().flush()?;
            emit!("done");
            output::flush(&mut self.outputs)?;
            if nodes.is_empty() {
                return Ok(true);
            }
            line.clear();
        }
        Ok(false)
    }

    fn handle(nodes: &mut Nodes<N>, line: &str) {
        let words = Words(line.trim_end_matches('\n'));
        let _ = panic::catch_unwind(AssertUnwindSafe(|| Self::step(nodes, words)));
    }

    fn step(nodes: &mut Nodes<N>, mut words: Words) {
        let (id, now) = (words.number(), words.number());
        match words.word() {
            "start" => {
                let env = Arc::new(Env::parse(id, now, words));
                bug::CURRENT.set(env.clone());
                nodes.insert(id, (env.clone(), N::start(env)));
            }
            "stop" => drop(nodes.remove(&id)),
            kind => {
                let (env, node) = nodes.get_mut(&id).expect("the node is running");
                env.set_now(now);
                bug::CURRENT.set(env.clone());
                node.handle(Input::parse(kind, words));
            }
        }
    }
}
