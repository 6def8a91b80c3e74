//! Both ends of the library's RPCs, and their summaries.

use std::error::Error;
use std::sync::Arc;

use labrys::Summary;
use labrys::tokio::Message;
use openraft::error::{
    InstallSnapshotError, NetworkError, PayloadTooLarge, RPCError, RaftError, RemoteError,
    Unreachable,
};
use openraft::network::RPCOption;
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, InstallSnapshotRequest, InstallSnapshotResponse,
    VoteRequest, VoteResponse,
};
use openraft::{EmptyNode, Raft, RaftNetwork, RaftNetworkFactory};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::{Types, term_of};
use crate::report::position;
use crate::{Shared, decode, encode};

type RpcResult<T, E = RaftError<u64>> = Result<T, RPCError<u64, EmptyNode, E>>;

#[derive(Serialize, Deserialize)]
pub enum Request {
    Append(AppendEntriesRequest<Types>),
    Vote(VoteRequest<u64>),
    Snapshot(InstallSnapshotRequest<Types>),
}

impl Request {
    fn to_message(&self) -> Message {
        let (summary, fields) = match self {
            Request::Append(rpc) => {
                let (term, previous) = (term_of(rpc.vote), Some(position(rpc.prev_log_id)));
                let (entries, commit) = (rpc.entries.len(), position(rpc.leader_commit).index);
                (
                    Summary::AppendRequest { term, previous },
                    format!("{{entries:{entries} commit:{commit}}}"),
                )
            }
            Request::Vote(rpc) => {
                let (term, last) = (term_of(rpc.vote), position(rpc.last_log_id));
                (Summary::VoteRequest { term, last }, String::new())
            }
            Request::Snapshot(rpc) => {
                let (term, last) = (term_of(rpc.vote), position(rpc.meta.last_log_id));
                (
                    Summary::SnapshotRequest { term, last },
                    format!("{{offset:{} done:{}}}", rpc.offset, rpc.done),
                )
            }
        };
        Message { data: encode(self), summary, fields }
    }

    /// Passes this request to the library, and returns the response.
    pub async fn handle(self, raft: &Raft<Types>) -> Option<Message> {
        Some(match self {
            Request::Append(rpc) => {
                // A response names neither the term nor the index that it accepts.
                let term = term_of(rpc.vote);
                let end = position(rpc.prev_log_id).index + rpc.entries.len() as u64;
                respond(raft.append_entries(rpc).await, |response| {
                    let (term, matched) = match response {
                        AppendEntriesResponse::Success => (term, Some(end)),
                        AppendEntriesResponse::PartialSuccess(id) => {
                            (term, Some(position(id).index))
                        }
                        AppendEntriesResponse::Conflict => (term, None),
                        AppendEntriesResponse::HigherVote(vote) => (term_of(vote), None),
                    };
                    Summary::AppendResponse { term, matched }
                })
            }
            Request::Vote(rpc) => respond(raft.vote(rpc).await, |response| Summary::VoteResponse {
                term: term_of(response.vote),
                granted: response.vote_granted,
            }),
            Request::Snapshot(rpc) => respond(raft.install_snapshot(rpc).await, |response| {
                Summary::SnapshotResponse { term: term_of(response.vote) }
            }),
        })
    }
}

fn respond<T: Serialize>(
    result: Result<T, impl Serialize>,
    summarize: impl FnOnce(T) -> Summary,
) -> Message {
    Message {
        data: encode(&result),
        summary: result.map_or(Summary::Other, summarize),
        fields: String::new(),
    }
}

pub struct Network(pub Arc<Shared>);

impl RaftNetworkFactory<Types> for Network {
    type Network = Client;

    async fn new_client(&mut self, target: u64, _: &EmptyNode) -> Client {
        Client { shared: self.0.clone(), target }
    }
}

pub struct Client {
    shared: Arc<Shared>,
    target: u64,
}

impl Client {
    async fn call<T: DeserializeOwned, E: DeserializeOwned + Error>(
        &self,
        request: Request,
    ) -> RpcResult<T, E> {
        let response = self.shared.context.call(self.target, request.to_message()).await;
        let response = response.map_err(|error| match self.shared.hits_limit() {
            true => RPCError::Network(NetworkError::new(&error)),
            false => RPCError::Unreachable(Unreachable::new(&error)),
        })?;
        self.shared.jitter().await;
        decode::<Result<T, E>>(&response)
            .map_err(|error| RemoteError::new(self.target, error).into())
    }
}

// The library enforces its own timeouts, so the options are not needed.
impl RaftNetwork<Types> for Client {
    async fn append_entries(
        &mut self,
        mut rpc: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> RpcResult<AppendEntriesResponse<u64>> {
        if rpc.entries.len() < 2 || !self.shared.hits_limit() {
            return self.call(Request::Append(rpc)).await;
        }
        let count = self.shared.context.random(rpc.entries.len() as u64);
        if count > 0 && self.shared.context.random(2) == 0 {
            return Err(PayloadTooLarge::new_entries_hint(count).into());
        }
        rpc.entries.truncate(count as usize);
        let last = rpc.entries.last().map(|entry| entry.log_id).or(rpc.prev_log_id);
        Ok(match self.call(Request::Append(rpc)).await? {
            AppendEntriesResponse::Success => AppendEntriesResponse::PartialSuccess(last),
            other => other,
        })
    }

    async fn vote(&mut self, rpc: VoteRequest<u64>, _: RPCOption) -> RpcResult<VoteResponse<u64>> {
        self.call(Request::Vote(rpc)).await
    }

    async fn install_snapshot(
        &mut self,
        rpc: InstallSnapshotRequest<Types>,
        _: RPCOption,
    ) -> RpcResult<InstallSnapshotResponse<u64>, RaftError<u64, InstallSnapshotError>> {
        self.call(Request::Snapshot(rpc)).await
    }
}
