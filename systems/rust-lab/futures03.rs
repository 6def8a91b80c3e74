//! What the transport and the server need from futures 0.3. futures01.rs has the same interface.

pub use futures::channel::mpsc::unbounded;
pub use futures::executor::block_on_stream;

use crate::{Network, Result, Server};

/// Handles a request on the network's threads, and passes it to `then` with its result.
pub(crate) fn dispatch(
    network: &Network,
    server: Server,
    method: &'static str,
    request: Vec<u8>,
    then: impl FnOnce(&[u8], Result<Vec<u8>>) + Send + 'static,
) {
    network.spawn_poller(async move {
        let result = server.dispatch(method, &request).await;
        then(&request, result);
    });
}
