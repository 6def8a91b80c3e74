use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::ops::Deref;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use crate::{Env, Event, Input, Summary};
use tokio::sync::oneshot;

/// An [`Env`] with asynchronous calls and syncs. The driver owns the timers and messages of that
/// `Env`: use `tokio::time` and [`Context::call`] instead.
pub struct Context {
    pub(crate) env: Arc<Env>,
    /// The calls and syncs in progress.
    pending: Mutex<BTreeMap<u64, oneshot::Sender<Option<Vec<u8>>>>>,
    /// The IDs of those syncs, which complete in order.
    syncs: Mutex<VecDeque<u64>>,
    has_failed_sync: AtomicBool,
}

/// The request or the response of a call.
pub struct Message {
    /// The payload, in any encoding.
    pub data: Vec<u8>,
    /// Its meaning, for the feature `messages`.
    pub summary: Summary,
    /// What reports should show besides the summary; may be empty.
    pub fields: String,
}

impl Message {
    /// Returns a message without a summary or fields.
    pub fn new(data: impl Into<Vec<u8>>) -> Message {
        Message { data: data.into(), summary: Summary::Other, fields: String::new() }
    }
}

impl Deref for Context {
    type Target = Env;

    fn deref(&self) -> &Env {
        &self.env
    }
}

impl Context {
    pub(crate) fn new(env: Arc<Env>) -> Context {
        Context {
            env,
            pending: Mutex::default(),
            syncs: Mutex::default(),
            has_failed_sync: false.into(),
        }
    }

    /// Calls [`Service::call`](super::Service::call) on another node. The call has its own
    /// connection, and fails if that is refused or breaks. If the response is lost, it never completes.
    pub async fn call(&self, to: u64, request: Message) -> io::Result<Vec<u8>> {
        let response = self.wait(|id| {
            self.via(id);
            self.transmit(to, Kind::Call, id, &request)
        });
        response.await.ok_or(io::ErrorKind::ConnectionReset.into())
    }

    /// Sends a message without waiting for a response. It may be lost, duplicated or reordered.
    pub fn send(&self, to: u64, message: Message) {
        self.transmit(to, Kind::Call, 0, &message);
    }

    /// Waits until all earlier writes are durable. The node's other tasks keep running.
    pub async fn sync(&self) {
        self.wait(|id| self.env.sync(self.queue_sync(id))).await;
    }

    /// Like [`Context::sync`], but covers only one file, as on a real disk.
    pub async fn sync_file(&self, file: &str) {
        self.wait(|id| self.env.sync_file(self.queue_sync(id), file)).await;
    }

    /// With the feature `disk-errors`, check this after each sync. Once one has failed, all do.
    pub fn has_failed_sync(&self) -> bool {
        self.has_failed_sync.load(Relaxed)
    }

    /// Sometimes lets other tasks overtake this one, and rarely for up to `max`. Call it wherever
    /// real I/O would wait, because a single thread always runs its tasks in the same order.
    pub async fn jitter(&self, max: Duration) {
        match self.random(100) {
            0..2 if !max.is_zero() => {
                tokio::time::sleep(Duration::from_nanos(self.random(max.as_nanos() as u64))).await
            }
            0..25 => tokio::task::yield_now().await,
            _ => {}
        }
    }

    pub(crate) fn transmit(&self, to: u64, kind: Kind, id: u64, message: &Message) {
        if !message.fields.is_empty() {
            self.report(Event::Fields(&message.fields));
        }
        self.env.send(to, &Frame { kind, id, body: &message.data }.encode(), message.summary);
    }

    async fn wait(&self, begin: impl FnOnce(u64)) -> Option<Vec<u8>> {
        // A counter would match a late response with a call after a restart.
        let id = 1 + self.random(1 << 62);
        let (sender, receiver) = oneshot::channel();
        {
            let mut pending = self.pending.lock().unwrap();
            pending.retain(|_, sender| !sender.is_closed());
            pending.insert(id, sender);
        }
        begin(id);
        receiver.await.expect("the sender is kept while the receiver waits")
    }

    fn queue_sync(&self, id: u64) -> u64 {
        self.syncs.lock().unwrap().push_back(id);
        id
    }

    pub(crate) fn complete_sync(&self, id: u64) {
        let has_failed = id == Input::FAILED_SYNC;
        self.has_failed_sync.fetch_or(has_failed, Relaxed);
        let mut syncs = self.syncs.lock().unwrap();
        if let Some(&oldest) = syncs.front().filter(|oldest| has_failed || **oldest == id) {
            syncs.pop_front();
            self.complete(oldest, None);
        }
    }

    pub(crate) fn complete(&self, id: u64, result: Option<Vec<u8>>) {
        if let Some(sender) = self.pending.lock().unwrap().remove(&id) {
            let _ = sender.send(result); // The caller may have timed out.
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Kind {
    Call,
    Response,
}

/// A message on the simulated network.
pub(crate) struct Frame<'a> {
    pub kind: Kind,
    pub id: u64,
    pub body: &'a [u8],
}

impl Frame<'_> {
    fn encode(&self) -> Vec<u8> {
        [&[self.kind as u8][..], &self.id.to_be_bytes(), self.body].concat()
    }

    pub fn parse(data: &[u8]) -> Frame<'_> {
        let (&[kind, id @ ..], body) = data.split_first_chunk::<9>().expect("a complete frame");
        let kind = if kind == Kind::Call as u8 { Kind::Call } else { Kind::Response };
        Frame { kind, id: u64::from_be_bytes(id), body }
    }
}
