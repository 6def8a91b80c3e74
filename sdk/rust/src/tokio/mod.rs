//! Runs an unmodified library on tokio in the virtual time of the Labrys simulator: implement
//! [`Service`], and call [`serve`].
//!
//! Each node has a current-thread runtime, which runs after every input until all of its tasks
//! wait. Clocks are virtual, and randomness is seeded, including that of `HashMap` and `select!`. A
//! panic in any task crashes the node. Threads, sockets, files and blocking calls end the run with
//! an error.
//!
//! Implement the library's transport with [`Context::call`] or [`Context::send`], and its storage
//! with [`Env::append`] and [`Context::sync`]. `labrys systems new labrys --style tokio` creates an
//! adapter. This module needs Linux with glibc, some of whose functions it replaces.

#[cfg(not(all(target_os = "linux", target_env = "gnu")))]
compile_error!(
    "the feature tokio works only on Linux with glibc; run Labrys in a Linux container or VM"
);

mod context;
mod os;

use std::io;
use std::marker::PhantomData;
use std::sync::Arc;
use std::time::Duration;

use crate::{Env, Event, Host, Input, Reply};
use tokio::runtime::{Builder, Runtime};
use tokio::sync::mpsc;

pub use context::{Context, Message};
use context::{Frame, Kind};

/// Real timers are slightly late. Exact ones would keep two nodes in step forever.
const MAX_LATE_MICROS: u64 = 3_000;

/// A simulated node, from one start to the next crash. Each call of a handler is its own task.
pub trait Service: Sized + Send + Sync + 'static {
    /// The [features](crate#features-of-a-node) that the node implements, separated by spaces.
    const FEATURES: &str;

    /// Starts or restarts the node. Calls and requests wait until this has returned.
    fn start(context: Arc<Context>) -> impl Future<Output = Self> + Send;

    /// Handles a [`Context::call`] or [`Context::send`] of another node, and returns any response.
    fn call(&self, from: u64, data: &[u8]) -> impl Future<Output = Option<Message>> + Send;

    /// Handles a client or admin request: any [`Input`] that has an `id`.
    fn request(&self, request: Input) -> impl Future<Output = Reply> + Send;
}

/// Connects to Labrys, and hosts all nodes until the connection closes. Call it from a plain `main`,
/// before any thread is started.
pub fn serve<S: Service>() -> io::Result<()> {
    let mut host = Host::<Driver<S>>::connect()?;
    // Statics would carry state into the next run. Tokio seeds select! with a counter, for example.
    os::repeat_in_new_process(|| host.serve_nodes().unwrap_or(false))
}

struct Driver<S> {
    /// Is only taken when the driver is dropped.
    runtime: Option<Runtime>,
    context: Arc<Context>,
    /// The calls and requests for the service, each with its [`Event::Cause`].
    inputs: mpsc::UnboundedSender<(Input, u64)>,
    received: u64,
    started: Duration,
    deadline: Option<Duration>,
    service: PhantomData<S>,
}

impl<S: Service> crate::Node for Driver<S> {
    const FEATURES: &str = S::FEATURES;

    fn start(env: Arc<Env>) -> Self {
        let runtime = os::simulate(&env, || Builder::new_current_thread().enable_all().build())
            .unwrap_or_else(|error| crate::abort(&format!("cannot start tokio: {error}")));
        let context = Arc::new(Context::new(env));
        let (inputs, receiver) = mpsc::unbounded_channel();
        runtime.spawn(dispatch::<S>(context.clone(), receiver));
        let mut driver = Driver {
            runtime: Some(runtime),
            started: context.now(),
            context,
            inputs,
            received: 0,
            deadline: None,
            service: PhantomData,
        };
        driver.run();
        driver
    }

    fn handle(&mut self, input: Input) {
        let is_counted = matches!(input, Input::Message { .. } | Input::Request { .. });
        if is_counted {
            self.received += 1;
            self.context.report(Event::Cause(self.received));
        }
        match input {
            Input::Timer(_) => self.deadline = None,
            Input::Synced(id) => self.context.complete_sync(id),
            Input::Closed { connection, .. } => self.context.complete(connection, None),
            Input::Message { data, .. } if Frame::parse(&data).kind == Kind::Response => {
                let frame = Frame::parse(&data);
                self.context.complete(frame.id, Some(frame.body.to_vec()));
            }
            // This fails only after a panic, which has been reported.
            _ => drop(self.inputs.send((input, if is_counted { self.received } else { 0 }))),
        }
        self.run();
    }
}

impl<S> Driver<S> {
    /// Runs until all tasks wait, and sets the node's only timer to the runtime's next deadline.
    fn run(&mut self) {
        let (env, runtime) = (&self.context.env, self.runtime.as_ref().expect("not dropped"));
        let Some(timeout) = os::simulate(env, || runtime.block_on(os::idle())) else { return };
        // Tokio's timers expire at whole milliseconds since the start of the runtime.
        let elapsed = Duration::from_millis((env.now() - self.started).as_millis() as u64);
        let deadline = self.started + elapsed + timeout;
        if self.deadline.replace(deadline) != Some(deadline) {
            env.set_timer(
                0,
                deadline - env.now() + Duration::from_micros(env.random(MAX_LATE_MICROS)),
            );
        }
    }
}

impl<S> Drop for Driver<S> {
    /// The destructors of tasks must not see the real clock or real randomness either.
    fn drop(&mut self) {
        os::simulate(&self.context.env, || drop(self.runtime.take()));
    }
}

async fn dispatch<S: Service>(
    context: Arc<Context>,
    mut inputs: mpsc::UnboundedReceiver<(Input, u64)>,
) {
    let service = Arc::new(S::start(context.clone()).await);
    while let Some((input, cause)) = inputs.recv().await {
        tokio::spawn(respond(service.clone(), context.clone(), input, cause));
    }
}

async fn respond<S: Service>(service: Arc<S>, context: Arc<Context>, input: Input, cause: u64) {
    match input {
        Input::Message { from, data } => {
            let call = Frame::parse(&data);
            if let Some(response) = service.call(from, call.body).await {
                context.report(Event::Cause(cause));
                context.transmit(from, Kind::Response, call.id, &response);
                context.report(Event::Cause(0));
            }
        }
        Input::Request { id, .. }
        | Input::Members { id, .. }
        | Input::Transfer { id, .. }
        | Input::Snapshot { id }
        | Input::Campaign { id } => context.reply(id, service.request(input).await),
        _ => crate::abort(&format!("unexpected input {input:?}")),
    }
}
