//! A key/value store on openraft, for the simulator.

mod contract;
mod log;
mod machine;
mod report;
#[cfg_attr(feature = "v0_9", path = "v0_9/mod.rs")]
#[cfg_attr(not(feature = "v0_9"), path = "v0_10/mod.rs")]
mod version;

use std::collections::BTreeSet;
use std::error::Error;
use std::fmt::{self, Display, Formatter};
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use labrys::tokio::{Context, Message, Service};
use labrys::{Event, Input, Reply, Store, Summary};
use openraft::{Config, EmptyNode, EntryPayload, ServerState, SnapshotPolicy, TryAsRef};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tracing_subscriber::filter::LevelFilter;

use contract::{Checked, Contract, membership_of};
use log::Log;
use machine::Machine;
use report::Reporter;
use version::network::{Network, Request};
use version::*;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Command {
    request: u64,
    text: String,
}

impl Display for Command {
    fn fmt(&self, out: &mut Formatter) -> fmt::Result {
        out.write_str(&self.text)
    }
}

/// What the storage and the network of a node share.
struct Shared {
    context: Arc<Context>,
    reporter: Mutex<Reporter>,
    contract: Mutex<Contract>,
    max_jitter: Duration,
    max_stall_millis: u64,
    syncs_one_file: bool,
    has_network_limits: bool,
    /// The number of snapshot requests in progress.
    installations: AtomicU32,
}

impl Shared {
    fn reporter(&self) -> MutexGuard<'_, Reporter> {
        self.reporter.lock().unwrap()
    }

    fn contract(&self) -> MutexGuard<'_, Contract> {
        self.contract.lock().unwrap()
    }

    /// Runs a check, and reports its violation.
    fn check(&self, check: impl FnOnce(&mut Contract) -> Checked) {
        if let Err((property, action)) = check(&mut self.contract()) {
            let evidence = &format!("n{} {action}", self.context.id);
            self.context.report(Event::Violation { property, evidence });
        }
    }

    fn hits_limit(&self) -> bool {
        self.has_network_limits && self.context.random(4) == 0
    }

    async fn jitter(&self) {
        self.context.jitter(self.max_jitter).await
    }

    /// Delays one call in `odds` of a task other than the library's core.
    async fn stall(&self, odds: u64) {
        if self.max_stall_millis > 0 && self.context.random(odds) == 0 {
            let millis = self.context.random(self.max_stall_millis);
            tokio::time::sleep(Duration::from_millis(millis)).await;
        }
    }

    async fn sync(&self, file: &str) -> StorageResult<()> {
        if self.syncs_one_file {
            self.context.sync_file(file).await
        } else {
            self.context.sync().await
        }
        if self.context.has_failed_sync() {
            return Err(write_error("the disk has failed"));
        }
        Ok(())
    }
}

struct Node {
    shared: Arc<Shared>,
    raft: Raft,
    log: Log,
    machine: Machine,
    uses_read_index: bool,
    changing_members: tokio::sync::Mutex<()>,
}

fn main() -> std::io::Result<()> {
    let level = std::env::var("LOG_LEVEL").ok().and_then(|level| level.parse().ok());
    tracing_subscriber::fmt()
        .without_time()
        .with_max_level(level.unwrap_or(LevelFilter::OFF))
        .init();
    labrys::tokio::serve::<Node>()
}

impl Service for Node {
    const FEATURES: &str = FEATURES;

    async fn start(context: Arc<Context>) -> Node {
        let shared = Arc::new(Shared {
            reporter: Mutex::new(Reporter::new(context.clone())),
            contract: Mutex::default(),
            max_jitter: Duration::from_millis(context.setting("jitter-ms")),
            max_stall_millis: context.setting("stall-ms"),
            syncs_one_file: context.choice("sync-covers", &[("file", true), ("disk", false)]),
            has_network_limits: context.setting("network-limits"),
            installations: AtomicU32::new(0),
            context: context.clone(),
        });
        let (log, machine) = (Log::open(shared.clone()), Machine::open(shared.clone()));
        let (config, network) = (Arc::new(config(&context)), Network(shared.clone()));
        // Nodes that start at the same instant would tick in step, and split their votes.
        let tick_millis = config.heartbeat_interval * 3 / 2;
        tokio::time::sleep(Duration::from_millis(context.random(tick_millis))).await;
        let raft = match Raft::new(context.id, config, network, log.clone(), machine.clone()).await
        {
            Ok(raft) => raft,
            Err(error) => {
                context.crash(&format!("Raft::new failed: {error}"));
                std::future::pending().await
            }
        };
        tokio::spawn(watch(raft.clone(), shared.clone(), log.clone()));
        // All nodes may initialize with the same voters. This fails if the node has any state,
        // or is not one of them.
        let (handle, voters) = (raft.clone(), BTreeSet::from_iter(context.voters.clone()));
        let initialize = async move { drop(handle.initialize(voters).await) };
        if context.setting("serve-early") {
            tokio::spawn(initialize);
        } else {
            initialize.await;
        }
        let uses_read_index = context.choice("reads", &[("index", true), ("log", false)]);
        Node { shared, raft, log, machine, uses_read_index, changing_members: Default::default() }
    }

    async fn call(&self, _: u64, data: &[u8]) -> Option<Message> {
        let request = decode::<Request>(data);
        let snapshots = u32::from(matches!(request, Request::Snapshot(..)));
        let vote = match &request {
            Request::Append(rpc) => Some(rpc.vote),
            Request::Vote(rpc) => Some(rpc.vote),
            _ => None,
        };
        self.shared.installations.fetch_add(snapshots, Relaxed);
        let response = request.handle(&self.raft).await;
        self.shared.installations.fetch_sub(snapshots, Relaxed);
        if let Summary::AppendResponse { matched: Some(_), .. }
        | Summary::VoteResponse { granted: true, .. } = response.as_ref()?.summary
            && let Some(vote) = vote
        {
            self.shared.check(|contract| contract.accept(vote));
        }
        response
    }

    async fn request(&self, request: Input) -> Reply {
        let done = |()| Reply::Ok(String::new());
        match request {
            Input::Request { id, command } if self.uses_read_index && Store::is_read(&command) => {
                self.read(id, &command).await
            }
            Input::Request { id, command } => self.write(id, command).await,
            Input::Members { voters, learners, .. } => {
                // Otherwise, an earlier request could undo this one.
                let Ok(_guard) = self.changing_members.try_lock() else {
                    return Reply::Fail("another change is in progress".into());
                };
                let (first, _) = tokio::join!(biased; self.change_members(&voters, &learners), async {
                    if !self.shared.context.setting::<bool>("serial-changes") {
                        self.shared.jitter().await;
                        let _ = self.change_members(&voters, &learners).await;
                    }
                });
                first.map_or_else(refuse, done)
            }
            Input::Campaign { .. } => self
                .raft
                .trigger()
                .elect(
                    #[cfg(not(feature = "v0_9"))]
                    self.shared.context.setting("pre-vote"),
                )
                .await
                .map_or_else(|error| Reply::Fail(error.to_string()), done),
            #[cfg(not(feature = "v0_9"))]
            Input::Transfer { target, .. } => self
                .raft
                .trigger()
                .transfer_leader(target)
                .await
                .map_or_else(|error| Reply::Fail(error.to_string()), done),
            Input::Snapshot { .. } => {
                self.compact().await.map_or_else(|error| Reply::Unknown(error.to_string()), done)
            }
            _ => unreachable!("{request:?}"),
        }
    }
}

impl Node {
    async fn write(&self, request: u64, text: String) -> Reply {
        match self.raft.client_write(Command { request, text }).await {
            Ok(response) => {
                let is_requested = |entry: &Entry| match &entry.payload {
                    EntryPayload::Normal(command) => command.request == request,
                    _ => false,
                };
                self.shared.check(|contract| contract.respond(&response, is_requested));
                Reply::Ok(response.data)
            }
            Err(error) if self.may_commit(request, &error) => Reply::Unknown(error.to_string()),
            Err(error) => {
                if error.forward_to_leader().is_some() {
                    self.shared.check(|contract| contract.refuse(request));
                }
                refuse(error)
            }
        }
    }

    async fn change_members(&self, voters: &[u64], learners: &[u64]) -> Result<(), RaftError> {
        let current = metrics(&self.raft).membership_config;
        for id in
            voters.iter().chain(learners).filter(|id| current.membership().get_node(id).is_none())
        {
            let response = self.raft.add_learner(*id, EmptyNode {}, false).await?;
            self.check_change(&response, |membership| membership.get_node(id).is_some());
        }
        let response = self.raft.change_membership(voters.to_vec(), !learners.is_empty()).await?;
        self.check_change(&response, |membership| {
            let sets = membership.get_joint_config();
            // In 0.9, another change may come between the two steps, and leave a joint configuration.
            sets.last() == Some(&voters.iter().copied().collect())
                && (sets.len() == 1 || cfg!(feature = "v0_9"))
        });
        Ok(())
    }

    fn check_change(&self, response: &Response, is_requested: impl Fn(&Membership) -> bool) {
        self.shared.check(|contract| {
            contract.respond(response, |entry| membership_of(entry).is_some_and(&is_requested))
        });
    }

    async fn compact(&self) -> Result<(), Box<dyn Error + Send + Sync>> {
        let applied = metrics(&self.raft).last_applied.ok_or("nothing is applied")?;
        self.raft.trigger().snapshot().await?;
        let wait = self.raft.wait(Some(Duration::from_secs(1)));
        wait.metrics(|metrics| metrics.snapshot >= Some(applied), "snapshot").await?;
        Ok(self.raft.trigger().purge_log(applied.index).await?)
    }
}

fn config(context: &Context) -> Config {
    let config = Config {
        // Twice the default, because most steps of a run are heartbeats.
        heartbeat_interval: 100,
        max_payload_entries: context.setting("max-payload-entries"),
        snapshot_policy: SnapshotPolicy::LogsSinceLast(context.setting("snapshot-entries")),
        snapshot_max_chunk_size: context.setting("snapshot-chunk-size"),
        max_in_snapshot_log_to_keep: context.setting("trailing-entries"),
        purge_batch_size: context.setting("purge-batch-size"),
        ..version::config(context)
    };
    config.validate().expect("valid settings")
}

/// Reports what only the metrics show: a fatal error, a leader that has left the cluster, and
/// values other than those in the storage.
async fn watch(raft: Raft, shared: Arc<Shared>, log: Log) {
    let mut receiver = raft.metrics();
    while receiver.changed().await.is_ok() {
        let metrics = metrics(&raft);
        if let Err(error) = &metrics.running_state {
            shared.context.crash(&format!("the library has stopped: {error}"));
        } else if metrics.state == ServerState::Learner {
            shared.reporter().step_down(metrics.vote);
        }
        shared.check(|contract| contract.metrics(&metrics));
        // The metrics may be behind the log, or ahead of it while a command is postponed.
        if shared.installations.load(Relaxed) == 0 && version::last_log(&raft) == log.last() {
            shared.reporter().check_voters(metrics.vote, &metrics.membership_config);
        }
    }
}

fn refuse<E: Error + TryAsRef<ForwardToLeader>>(error: RaftError<E>) -> Reply {
    match error.forward_to_leader() {
        Some(forward) => Reply::Redirect(forward.leader_id),
        None => Reply::Fail(error.to_string()),
    }
}

fn encode(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).unwrap()
}

fn decode<T: DeserializeOwned>(data: &[u8]) -> T {
    postcard::from_bytes(data).unwrap()
}
