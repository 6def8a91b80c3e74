//! The interface of futures03.rs, for the editions with futures 0.1.

pub use futures::sync::mpsc::unbounded;
use futures::{Future, Stream, future};

use crate::{Network, Result, Server};

pub fn block_on_stream<S: Stream>(stream: S) -> impl Iterator<Item = S::Item> {
    stream.wait().map_while(|item| item.ok())
}

pub(crate) fn dispatch(
    network: &Network,
    server: Server,
    method: &'static str,
    request: Vec<u8>,
    then: impl FnOnce(&[u8], Result<Vec<u8>>) + Send + 'static,
) {
    network.spawn_poller(future::lazy(move || {
        server.dispatch(method, &request).then(move |result| {
            then(&request, result);
            Ok(())
        })
    }));
}
