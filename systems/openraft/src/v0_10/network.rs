//! Both ends of the library's RPCs, and their summaries.

use std::io::{self, Cursor};
use std::sync::Arc;

use labrys::Summary;
use labrys::tokio::Message;
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::RPCOption;
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, ConflictHint, SnapshotResponse,
    TransferLeaderRequest, TransferLeaderResponse, VoteRequest, VoteResponse,
};
use openraft::{EmptyNode, RaftNetworkFactory, RaftNetworkV2};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::{LogId, Raft, Snapshot, SnapshotMeta, Types, Vote, term_of};
use crate::machine::SnapshotData;
use crate::report::position;
use crate::{Shared, decode, encode};

type RpcResult<T> = Result<T, RPCError<Types>>;

#[derive(Serialize, Deserialize)]
pub enum Request {
    Append(AppendEntriesRequest<Types>),
    Vote(VoteRequest<Types>),
    PreVote(VoteRequest<Types>),
    Snapshot(Vote, SnapshotMeta, Vec<u8>),
    Transfer(TransferLeaderRequest<Types>),
}

/// The wire format of an [`AppendResult`].
#[derive(Serialize, Deserialize)]
enum Appended {
    Matched(Option<LogId>),
    Conflict(LogId, Option<Vec<LogId>>),
    HigherVote(Vote),
}

impl Request {
    fn to_message(&self, target: u64) -> Message {
        let mut fields = String::new();
        let summary = match self {
            Request::Append(rpc) => {
                let (entries, commit) = (rpc.entries.len(), position(rpc.leader_commit).index);
                fields = format!("{{entries:{entries} commit:{commit}}}");
                let previous = Some(position(rpc.prev_log_id));
                Summary::AppendRequest { term: term_of(rpc.vote), previous }
            }
            Request::Vote(rpc) => {
                Summary::VoteRequest { term: term_of(rpc.vote), last: position(rpc.last_log_id) }
            }
            Request::PreVote(rpc) => {
                Summary::PreVoteRequest { term: term_of(rpc.vote), last: position(rpc.last_log_id) }
            }
            Request::Snapshot(vote, meta, _) => {
                Summary::SnapshotRequest { term: term_of(*vote), last: position(meta.last_log_id) }
            }
            Request::Transfer(rpc) if *rpc.to_node_id() == target => {
                Summary::TimeoutNow { term: term_of(*rpc.from_leader()) }
            }
            Request::Transfer(_) => Summary::Other,
        };
        Message { data: encode(self), summary, fields }
    }

    /// Passes this request to the library, and returns the response, unless the library has stopped.
    pub async fn handle(self, raft: &Raft) -> Option<Message> {
        let (data, summary) = match self {
            Request::Append(rpc) => {
                let term = term_of(rpc.vote);
                let (response, term, matched) = match raft.append_entries(rpc).await.ok()? {
                    Ok(last) => (Appended::Matched(last), term, Some(position(last).index)),
                    Err(AppendError::Conflict { log_id, hint }) => {
                        (Appended::Conflict(log_id, hint.map(|hint| hint.log_ids)), term, None)
                    }
                    Err(AppendError::HigherVote(vote)) => {
                        (Appended::HigherVote(vote), term_of(vote), None)
                    }
                };
                (encode(&response), Summary::AppendResponse { term, matched })
            }
            Request::Vote(rpc) => {
                let response = raft.vote(rpc).await.ok()?;
                let (term, granted) = (term_of(response.vote), response.vote_granted);
                (encode(&response), Summary::VoteResponse { term, granted })
            }
            Request::PreVote(rpc) => {
                let proposed = rpc.vote;
                let response = raft.pre_vote(rpc).await.ok()?;
                let granted = response.vote_granted;
                let term = term_of(if granted { proposed } else { response.vote });
                (encode(&response), Summary::PreVoteResponse { term, granted })
            }
            Request::Snapshot(vote, meta, data) => {
                let snapshot = Snapshot { meta, snapshot: Box::new(Cursor::new(data)) };
                let response = raft.install_full_snapshot(vote, snapshot).await.ok()?;
                (encode(&response), Summary::SnapshotResponse { term: term_of(response.vote) })
            }
            Request::Transfer(rpc) => {
                (encode(&raft.handle_transfer_leader(rpc).await.ok()?), Summary::Other)
            }
        };
        Some(Message { data, summary, fields: String::new() })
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
    async fn call<T: DeserializeOwned>(&self, request: Request, option: RPCOption) -> RpcResult<T> {
        let call = self.shared.context.call(self.target, request.to_message(self.target));
        let response = match tokio::time::timeout(option.soft_ttl(), call).await {
            Ok(Ok(response)) => response,
            Ok(Err(error)) if !self.shared.hits_limit() => {
                return Err(Unreachable::new(&error).into());
            }
            _ => return Err(NetworkError::new(&io::Error::other("no response")).into()),
        };
        self.shared.jitter().await;
        Ok(decode(&response))
    }
}

impl RaftNetworkV2<Types> for Client {
    type SnapshotData = SnapshotData;

    async fn append_entries(
        &mut self,
        mut rpc: AppendEntriesRequest<Types>,
        option: RPCOption,
    ) -> RpcResult<AppendResult<Types>> {
        self.shared.reporter().send_commit(rpc.vote, position(rpc.leader_commit).index);
        if rpc.entries.len() > 1 && self.shared.hits_limit() {
            rpc.entries.truncate(self.shared.context.random(rpc.entries.len() as u64) as usize);
        }
        Ok(match self.call(Request::Append(rpc), option).await? {
            Appended::Matched(last) => Ok(last),
            Appended::Conflict(log_id, hint) => {
                let hint = hint.filter(|_| !self.shared.hits_limit()).map(ConflictHint::new);
                Err(AppendError::Conflict { log_id, hint })
            }
            Appended::HigherVote(vote) => Err(AppendError::HigherVote(vote)),
        })
    }

    async fn vote(
        &mut self,
        rpc: VoteRequest<Types>,
        option: RPCOption,
    ) -> RpcResult<VoteResponse<Types>> {
        self.call(Request::Vote(rpc), option).await
    }

    async fn pre_vote(
        &mut self,
        rpc: VoteRequest<Types>,
        option: RPCOption,
    ) -> RpcResult<VoteResponse<Types>> {
        self.call(Request::PreVote(rpc), option).await
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        _: impl Future<Output = ReplicationClosed> + Send + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let request = Request::Snapshot(vote, snapshot.meta, snapshot.snapshot.into_inner());
        Ok(self.call(request, option).await?)
    }

    async fn transfer_leader(
        &mut self,
        rpc: TransferLeaderRequest<Types>,
        option: RPCOption,
    ) -> RpcResult<TransferLeaderResponse<Types>> {
        self.call(Request::Transfer(rpc), option).await
    }
}
