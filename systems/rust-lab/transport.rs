//! A module for the course's `labrpc` that carries its calls over UDP. Nothing is retransmitted, so
//! messages may be lost, delayed and reordered, as in the course's tests.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, RandomState};
use std::net::{SocketAddr, UdpSocket};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use std::{io, thread};

use crate::compat::{block_on_stream, dispatch};
use crate::{Client, Error, Network, Result, Rpc, Server};

/// The course's network takes up to seven seconds to fail a call.
const CALL_TIMEOUT: Duration = Duration::from_secs(2);
const EXPIRY_INTERVAL: Duration = Duration::from_millis(200);
const MAX_FRAGMENT_BYTES: usize = 60_000;

// The subject of a request is its method, and that of a response is one of these.
const REPLY: &str = "reply";
const ERROR: &str = "error";

/// Sees the caller, method, request and reply of a call, before the reply is sent.
pub type Observer = fn(usize, &str, &[u8], &[u8]);

pub struct Transport {
    me: usize,
    peers: Vec<SocketAddr>,
    socket: UdpSocket,
    network: Network,
    calls: Mutex<BTreeMap<u64, (Instant, Rpc)>>,
}

/// Identifies a message. A datagram is the line `SENDER CALL SUBJECT INDEX COUNT` and a fragment.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Header {
    sender: usize,
    call: u64,
    subject: String,
}

impl Transport {
    pub fn bind(me: usize, peers: Vec<SocketAddr>) -> io::Result<Arc<Self>> {
        let socket = UdpSocket::bind(peers[me])?;
        let (network, outgoing) = Network::create();
        let transport = Arc::new(Self { me, peers, socket, network, calls: Mutex::default() });
        let (sender, timer) = (transport.clone(), transport.clone());
        thread::spawn(move || block_on_stream(outgoing).for_each(|rpc| sender.call(rpc)));
        thread::spawn(move || timer.expire_calls());
        Ok(transport)
    }

    pub fn clients(&self) -> impl Iterator<Item = Client> + '_ {
        (0..self.peers.len()).map(move |peer| self.network.create_client(peer.to_string()))
    }

    /// Receives requests and responses until the socket fails.
    pub fn serve(self: Arc<Self>, server: Server, observe: Observer) -> io::Result<()> {
        let mut buffer = vec![0; 1 << 16];
        let mut incomplete = BTreeMap::new();
        let mut methods = BTreeSet::<&'static str>::new();
        loop {
            let (length, _) = self.socket.recv_from(&mut buffer)?;
            let Some((header, body)) = reassemble(&mut incomplete, &buffer[..length]) else {
                continue;
            };
            let Header { sender, call, subject } = header;
            match subject.as_str() {
                REPLY => self.finish(call, Ok(body)),
                ERROR => {
                    self.finish(call, Err(Error::Other(String::from_utf8_lossy(&body).into())))
                }
                name => {
                    let method = methods.get(name).copied().unwrap_or_else(|| subject.leak());
                    methods.insert(method);
                    let transport = self.clone();
                    let respond = move |request: &[u8], result: Result<Vec<u8>>| match result {
                        Ok(reply) => {
                            observe(sender, method, request, &reply);
                            transport.send(sender, call, REPLY, &reply);
                        }
                        Err(e) => transport.send(sender, call, ERROR, format!("{e:?}").as_bytes()),
                    };
                    dispatch(&self.network, server.clone(), method, body, respond);
                }
            }
        }
    }

    fn call(&self, mut rpc: Rpc) {
        let peer = rpc.client_name.parse().expect("clients are named by number");
        let (call, method, request) = (unique_id(), rpc.fq_name, rpc.req.take());
        self.calls.lock().unwrap().insert(call, (Instant::now() + CALL_TIMEOUT, rpc));
        self.send(peer, call, method, &request.unwrap_or_default());
    }

    fn send(&self, peer: usize, call: u64, subject: &str, body: &[u8]) {
        let count = body.len().div_ceil(MAX_FRAGMENT_BYTES).max(1);
        let mut fragments = body.chunks(MAX_FRAGMENT_BYTES);
        for index in 0..count {
            let line = format!("{} {call} {subject} {index} {count}\n", self.me);
            let datagram = [line.as_bytes(), fragments.next().unwrap_or_default()].concat();
            // After an error, the call times out.
            let _ = self.socket.send_to(&datagram, self.peers[peer]);
        }
    }

    fn finish(&self, call: u64, result: Result<Vec<u8>>) {
        let pending = self.calls.lock().unwrap().remove(&call);
        if let Some(caller) = pending.and_then(|(_, rpc)| rpc.resp) {
            let _ = caller.send(result);
        }
    }

    fn expire_calls(&self) {
        loop {
            thread::sleep(EXPIRY_INTERVAL);
            let now = Instant::now();
            self.calls.lock().unwrap().retain(|_, (deadline, rpc)| {
                if let Some(caller) = rpc.resp.take_if(|_| *deadline <= now) {
                    let _ = caller.send(Err(Error::Timeout));
                }
                rpc.resp.is_some()
            });
        }
    }
}

/// Returns a random number, since a counter would repeat after a restart.
pub fn unique_id() -> u64 {
    RandomState::new().hash_one(())
}

/// Returns the message that a datagram completes, if any.
fn reassemble(
    incomplete: &mut BTreeMap<Header, BTreeMap<usize, Vec<u8>>>,
    datagram: &[u8],
) -> Option<(Header, Vec<u8>)> {
    let mut parts = datagram.splitn(2, |&byte| byte == b'\n');
    let words: Vec<_> = std::str::from_utf8(parts.next()?).ok()?.split(' ').collect();
    let [sender, call, subject, index, count] = words[..] else { return None };
    let header =
        Header { sender: sender.parse().ok()?, call: call.parse().ok()?, subject: subject.into() };
    let fragments = incomplete.entry(header.clone()).or_default();
    fragments.insert(index.parse().ok()?, parts.next()?.to_vec());
    if fragments.len() < count.parse().ok()? {
        return None;
    }
    let fragments: Vec<_> = incomplete.remove(&header)?.into_values().collect();
    Some((header, fragments.concat()))
}
