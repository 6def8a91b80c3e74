//! A key/value store on the `RawNode` of raft-rs, for the simulator.

mod contract;
mod logger;
mod members;
mod ready;
mod report;
mod settings;
mod storage;
mod transport;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use labrys::{Env, Event, Input, Reply, Store};
use protobuf::Message as _;
use raft::prelude::*;
use raft::{INVALID_ID, StateRole};

use contract::{Checked, Contract};
use ready::Write;
use report::Reporter;
use settings::{ELECTION_TICKS, Settings, TICK};
use storage::Log;
use transport::Connections;

/// The library drops some reads silently, so a node forgets them after this time.
const READ_TIMEOUT: Duration = Duration::from_secs(1);

/// The size of the largest cluster that a hunt draws.
const MAX_NODES: u64 = 7;

const TICK_TIMER: u32 = 0;
const READY_TIMER: u32 = 1;
const APPLY_TIMER: u32 = 2;
const STEP_DOWN_TIMER: u32 = 3;

pub struct Node {
    env: Arc<Env>,
    raw: RawNode<Log>,
    settings: Settings,
    reporter: Reporter,
    contract: Contract,
    connections: Connections,
    /// The seeded replacement for the library's election timeout.
    election_ticks: usize,
    scheduled: BTreeSet<u32>,
    writes: VecDeque<Write>,
    unapplied: VecDeque<Entry>,
    proposals: BTreeMap<u64, Proposal>,
    reads: BTreeMap<u64, Read>,
}

/// A request that waits for its entry to be applied.
enum Proposal {
    Command,
    Members(ConfState),
}

struct Read {
    command: String,
    arrived: Duration,
    index: Option<u64>,
}

labrys::export!(Node);

impl labrys::Node for Node {
    const FEATURES: &str = "state log apply durable messages members learners config-at-apply campaign transfer snapshot read-index";

    fn start(env: Arc<Env>) -> Node {
        let log = Log::open(env.clone());
        let config = Config { applied: log.applied.index, ..settings::config(&env) };
        let logger = logger::of(&env);
        let reporter = Reporter::new(env.clone(), &log);
        let raw = RawNode::new(&config, log, &logger).expect("valid settings");
        let mut node = Node {
            reporter,
            contract: Contract::new(&raw.raft),
            raw,
            settings: Settings::new(&env),
            env,
            election_ticks: ELECTION_TICKS,
            connections: Connections::default(),
            scheduled: BTreeSet::new(),
            writes: VecDeque::new(),
            unapplied: VecDeque::new(),
            proposals: BTreeMap::new(),
            reads: BTreeMap::new(),
        };
        node.env
            .set_timer(TICK_TIMER, Duration::from_nanos(node.env.random(TICK.as_nanos() as u64)));
        report::voters(&node.env, &node.raw.raft);
        node.check_used_config(node.config(), "its stored snapshot");
        node.observe();
        node.process();
        node
    }

    fn handle(&mut self, input: Input) {
        let is_batch_due = self.settings.batch.is_zero() || input == Input::Timer(READY_TIMER);
        self.dispatch(input);
        self.observe();
        if is_batch_due {
            self.process();
        } else if self.raw.has_ready() {
            self.schedule(READY_TIMER, self.settings.batch);
        }
    }
}

impl Node {
    fn dispatch(&mut self, input: Input) {
        match input {
            Input::Timer(timer) => self.expire(timer),
            Input::Synced(number) => self.complete_writes(number),
            Input::Message { data, .. } => {
                let message = Message::parse_from_bytes(&data).unwrap();
                if message.msg_type == MessageType::MsgSnapshot {
                    // A request at a random time would rarely cross a snapshot in transit.
                    self.maybe_request_snapshot();
                }
                let priority = self.raw.raft.priority;
                if message.msg_type == MessageType::MsgTimeoutNow && priority != 0 {
                    // Voters would refuse a transferee of a lower priority.
                    self.raw.set_priority(i64::MAX);
                }
                self.contract.note_message(&message);
                match self.raw.step(message) {
                    Ok(()) | Err(raft::Error::StepPeerNotFound) => {}
                    Err(error) => self.env.crash(&format!("step failed: {error}")),
                }
                self.raw.set_priority(priority);
            }
            Input::Closed { connection, is_complete } => self.on_closed(connection, is_complete),
            Input::Campaign { id } => {
                // The library leaves it to the application to check that the node may lead.
                let has_started = self.raw.raft.promotable() && self.raw.campaign().is_ok();
                self.env.reply(
                    id,
                    if has_started {
                        Reply::Ok(String::new())
                    } else {
                        Reply::Fail("not a voter".into())
                    },
                );
            }
            Input::Snapshot { id } => {
                self.compact();
                self.maybe_request_snapshot();
                self.env.reply(id, Reply::Ok(String::new()));
            }
            Input::Request { id, command } if Store::is_read(&command) && self.can_read() => {
                self.reads.insert(id, Read { command, arrived: self.env.now(), index: None });
                self.raw.read_index(encode_id(id));
            }
            // A forwarded proposal could be duplicated, and this store has no client sessions.
            Input::Request { id, .. } | Input::Members { id, .. } if !self.is_leader() => {
                self.env.reply(id, Reply::Redirect(self.leader()))
            }
            Input::Request { id, command } => self.propose(id, command, Proposal::Command),
            Input::Members { id, voters, learners } => {
                self.change_members(id, (voters, learners).into())
            }
            Input::Transfer { id, target } => {
                self.raw.transfer_leader(target);
                self.env.reply(id, Reply::Ok(String::new()));
            }
            _ => unreachable!("{input:?}"),
        }
    }

    fn maybe_request_snapshot(&mut self) {
        if self.env.setting("request-snapshots") && self.env.random(2) == 0 {
            // The library drops the request unless this node follows a leader.
            let _ = self.raw.request_snapshot();
        }
    }

    /// Starts a timer with a random delay, unless it is running.
    fn schedule(&mut self, timer: u32, max_delay: Duration) {
        if self.scheduled.insert(timer) {
            // Most delays are far shorter. Otherwise, a node could not keep up with its clients.
            let nanos = 1 + (self.env.random(max_delay.as_nanos() as u64) >> self.env.random(6));
            self.env.set_timer(timer, Duration::from_nanos(nanos));
        }
    }

    fn expire(&mut self, timer: u32) {
        self.scheduled.remove(&timer);
        match timer {
            TICK_TIMER => self.tick(),
            APPLY_TIMER => self.apply(),
            STEP_DOWN_TIMER => self.step_down_if_removed(),
            _ => {}
        }
    }

    fn tick(&mut self) {
        self.env.set_timer(TICK_TIMER, TICK);
        // The library draws its timeout from thread_rng, but reads it only in a tick.
        self.raw.raft.set_randomized_election_timeout(self.election_ticks);
        self.raw.tick();
        if self.settings.extra_calls && self.env.random(8) == 0 {
            self.make_extra_call();
        }
        for context in self.raw.store().fetches.take() {
            self.raw.on_entries_fetched(context);
        }

        let now = self.env.now();
        self.reads.retain(|_, read| now - read.arrived < READ_TIMEOUT);
        for (id, read) in &self.reads {
            let is_due = (now - read.arrived).as_millis() / TICK.as_millis() % 4 == 2;
            if self.settings.retry_reads && read.index.is_none() && is_due {
                self.raw.read_index(encode_id(*id));
            }
        }
    }

    /// Calls one of the functions that an application may call at any time.
    fn make_extra_call(&mut self) {
        let peer = 1 + self.env.random(MAX_NODES);
        match self.env.random(5) {
            0 => self.raw.ping(),
            1 => self.raw.raft.maybe_free_inflight_buffers(),
            2 if peer != self.env.id => self.raw.report_unreachable(peer),
            _ => self.raw.raft.adjust_max_inflight_msgs(peer, 1 << self.env.random(4)),
        }
    }

    fn propose(&mut self, id: u64, mut command: String, proposal: Proposal) {
        if self.settings.max_padding > 0 && self.env.random(4) == 0 {
            command += &" ".repeat(self.env.random(self.settings.max_padding) as usize);
        }
        let entry =
            Entry { context: encode_id(id).into(), data: command.into(), ..Entry::default() };
        match self.check_proposal(&entry, |raw| raw.propose(encode_id(id), entry.data.to_vec())) {
            Ok(()) => drop(self.proposals.insert(id, proposal)),
            Err(error) => self.env.reply(id, Reply::Fail(error.to_string())),
        }
    }

    /// Makes a proposal on a leader, and checks its effect on the log.
    fn check_proposal(
        &mut self,
        entry: &Entry,
        propose: impl FnOnce(&mut RawNode<Log>) -> raft::Result<()>,
    ) -> raft::Result<()> {
        let last = self.raw.raft.raft_log.last_index();
        let result = propose(&mut self.raw);
        self.report(contract::check_proposal(
            &self.raw.raft,
            last,
            result.is_ok().then_some(entry),
        ));
        result
    }

    /// Must follow every call that may change the library's state.
    fn observe(&mut self) {
        // Like the library, draw a timeout for each new term and role, except for a pre-vote.
        if self.reporter.observe(&self.raw.raft) && self.raw.raft.state != StateRole::PreCandidate {
            self.election_ticks = ELECTION_TICKS + self.env.random(ELECTION_TICKS as u64) as usize;
        }
        if let Some(snapshot) = self.raw.snap() {
            self.check_used_config(snapshot.get_metadata().get_conf_state(), "its new snapshot");
        }
        self.report(self.contract.check_status(&self.raw.raft, self.raw.store().applied.index));
    }

    fn report(&self, checked: Checked) {
        if let Err((property, evidence)) = checked {
            let evidence = &format!("n{} {evidence}", self.env.id);
            self.env.report(Event::Violation { property, evidence });
        }
    }

    fn is_leader(&self) -> bool {
        self.raw.raft.state == StateRole::Leader
    }

    fn leader(&self) -> Option<u64> {
        Some(self.raw.raft.leader_id).filter(|id| *id != INVALID_ID)
    }

    fn can_read(&self) -> bool {
        self.is_leader() || self.settings.follower_reads && self.leader().is_some()
    }
}

fn encode_id(id: u64) -> Vec<u8> {
    id.to_be_bytes().into()
}

/// Returns the request in the context of an entry or a read, if it has one.
fn decode_id(context: &[u8]) -> Option<u64> {
    context.try_into().ok().map(u64::from_be_bytes)
}
