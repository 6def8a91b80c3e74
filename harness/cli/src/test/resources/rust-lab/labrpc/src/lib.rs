//! Stands in for the parts of the course's RPC library that the transport uses.

use std::future::Future;
use std::sync::Arc;

use futures::channel::{mpsc, oneshot};
use futures::executor::block_on;
use futures::future;

#[derive(Debug)]
pub enum Error {
    Timeout,
    Other(String),
}

pub type Result<T> = std::result::Result<T, Error>;

pub struct Rpc {
    client_name: String,
    fq_name: &'static str,
    req: Option<Vec<u8>>,
    resp: Option<oneshot::Sender<Result<Vec<u8>>>>,
}

#[derive(Clone)]
pub struct Client(String, mpsc::UnboundedSender<Rpc>);

impl Client {
    pub fn call(&self, fq_name: &'static str, request: String) -> Option<String> {
        let (sender, reply) = oneshot::channel();
        let (req, resp) = (Some(request.into()), Some(sender));
        self.1.unbounded_send(Rpc { client_name: self.0.clone(), fq_name, req, resp }).ok()?;
        String::from_utf8(block_on(reply).ok()?.ok()?).ok()
    }
}

struct Network(mpsc::UnboundedSender<Rpc>);

impl Network {
    fn create() -> (Self, mpsc::UnboundedReceiver<Rpc>) {
        let (sender, calls) = mpsc::unbounded();
        (Self(sender), calls)
    }

    fn create_client(&self, name: String) -> Client {
        Client(name, self.0.clone())
    }

    fn spawn_poller(&self, task: impl Future<Output = ()>) {
        block_on(task);
    }
}

type Handler = Arc<dyn Fn(&str, &str) -> String>;

pub struct ServerBuilder(pub Option<Handler>);

impl ServerBuilder {
    pub fn new(_name: String) -> Self {
        Self(None)
    }

    pub fn build(self) -> Server {
        Server(self.0.unwrap())
    }
}

#[derive(Clone)]
pub struct Server(Handler);

impl Server {
    fn dispatch(&self, method: &'static str, request: &[u8]) -> future::Ready<Result<Vec<u8>>> {
        future::ok(self.0(method, &String::from_utf8_lossy(request)).into())
    }
}
