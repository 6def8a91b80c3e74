//! Nodes on `MemStorage`, and a network that delivers only what a test asks for.
//!
//! To run the `test.rs` of a bug, copy it to `tests/bug.rs`. Tests named `bug` expect the correct
//! behavior, and fail. Their controls pass.

use std::collections::BTreeMap;
use std::ops::Deref;

use protobuf::Message as _;
use raft::prelude::*;
use raft::storage::MemStorage;
use raft::{GetEntriesContext, StateRole, StorageError};

/// A `MemStorage` that has no snapshot of uncommitted entries. `MemStorage` itself would label an
/// older snapshot with the requested index.
pub struct Store(MemStorage);

impl Deref for Store {
    type Target = MemStorage;

    fn deref(&self) -> &MemStorage {
        &self.0
    }
}

impl Storage for Store {
    fn initial_state(&self) -> raft::Result<RaftState> {
        self.0.initial_state()
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        context: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        self.0.entries(low, high, max_size, context)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        self.0.term(index)
    }

    fn first_index(&self) -> raft::Result<u64> {
        self.0.first_index()
    }

    fn last_index(&self) -> raft::Result<u64> {
        self.0.last_index()
    }

    fn snapshot(&self, request_index: u64, to: u64) -> raft::Result<Snapshot> {
        if self.rl().hard_state().commit < request_index {
            return Err(StorageError::SnapshotTemporarilyUnavailable.into());
        }
        self.0.snapshot(request_index, to)
    }
}

pub struct Cluster {
    config: Config,
    nodes: BTreeMap<u64, RawNode<Store>>,
    reads: Vec<(u64, ReadState)>,
    network: Vec<Message>,
    /// The commands that each node has applied, by node and index.
    pub applied: BTreeMap<(u64, u64), String>,
}

pub fn change(change_type: ConfChangeType, node_id: u64) -> ConfChange {
    ConfChange { change_type, node_id, ..Default::default() }
}

impl Cluster {
    pub fn new(voters: &[u64], learners: &[u64], config: Config) -> Cluster {
        let mut cluster = Cluster {
            config,
            nodes: BTreeMap::new(),
            reads: Vec::new(),
            network: Vec::new(),
            applied: BTreeMap::new(),
        };
        for &id in voters.iter().chain(learners) {
            let members = (voters.to_vec(), learners.to_vec());
            cluster.start(id, MemStorage::new_with_conf_state(members));
        }
        cluster
    }

    pub fn led_by_1(voters: &[u64], config: Config) -> Cluster {
        let mut cluster = Cluster::new(voters, &[], config);
        cluster.elect(1, voters);
        cluster
    }

    pub fn start(&mut self, id: u64, storage: MemStorage) {
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let config = Config { id, ..self.config.clone() };
        self.nodes.insert(id, RawNode::new(&config, Store(storage), &logger).unwrap());
    }

    pub fn node(&mut self, id: u64) -> &mut RawNode<Store> {
        self.nodes.get_mut(&id).unwrap()
    }

    /// Starts to write the next `Ready` asynchronously, and returns its number. Sends only the
    /// messages that need not wait for the write.
    pub fn begin_write(&mut self, id: u64) -> u64 {
        let mut ready = self.node(id).ready();
        let number = ready.number();
        self.network.extend(ready.take_messages());
        self.save(id, &ready);
        self.apply(id, ready.take_committed_entries());
        self.node(id).advance_append_async(ready);
        number
    }

    fn save(&mut self, id: u64, ready: &Ready) {
        let mut storage = self.node(id).mut_store().wl();
        if !ready.snapshot().is_empty() {
            storage.apply_snapshot(ready.snapshot().clone()).unwrap();
        }
        storage.append(ready.entries()).unwrap();
        if let Some(hard_state) = ready.hs() {
            storage.set_hardstate(hard_state.clone());
        }
    }

    /// Handles everything that a node has ready, in the documented order.
    pub fn process(&mut self, id: u64) {
        while self.node(id).has_ready() {
            let mut ready = self.node(id).ready();
            self.network.extend(ready.take_messages());
            self.save(id, &ready);
            self.apply(id, ready.take_committed_entries());
            self.reads.extend(ready.take_read_states().into_iter().map(|read| (id, read)));
            self.network.extend(ready.take_persisted_messages());
            let mut light = self.node(id).advance(ready);
            if let Some(commit) = light.commit_index() {
                self.node(id).store().wl().mut_hard_state().commit = commit;
            }
            self.network.extend(light.take_messages());
            self.apply(id, light.take_committed_entries());
            self.node(id).advance_apply();
        }
    }

    fn apply(&mut self, id: u64, entries: Vec<Entry>) {
        for entry in entries {
            if entry.entry_type == EntryType::EntryConfChange {
                let change = ConfChange::parse_from_bytes(&entry.data).unwrap();
                let members = self.node(id).apply_conf_change(&change).unwrap();
                self.node(id).store().wl().set_conf_state(members);
            }
            self.applied.insert((id, entry.index), String::from_utf8_lossy(&entry.data).into());
        }
    }

    /// Removes the oldest such message from the network.
    pub fn try_take(&mut self, from: u64, to: u64, kind: MessageType) -> Option<Message> {
        let matches = |m: &Message| (m.from, m.to, m.msg_type) == (from, to, kind);
        let position = self.network.iter().position(matches)?;
        Some(self.network.remove(position))
    }

    pub fn take(&mut self, from: u64, to: u64, kind: MessageType) -> Message {
        self.process(from);
        self.try_take(from, to, kind).unwrap_or_else(|| panic!("no {kind:?} from {from} to {to}"))
    }

    pub fn step(&mut self, message: Message) {
        let to = message.to;
        match self.node(to).step(message) {
            // The sender may have been removed.
            Ok(()) | Err(raft::Error::StepPeerNotFound) => self.process(to),
            Err(error) => panic!("node {to} rejects a message: {error}"),
        }
    }

    pub fn deliver(&mut self, from: u64, to: u64, kind: MessageType) {
        let message = self.take(from, to, kind);
        self.step(message);
    }

    /// Delivers the messages among the given nodes in order, and loses all others.
    pub fn settle(&mut self, connected: &[u64]) {
        connected.iter().for_each(|id| self.process(*id));
        while !self.network.is_empty() {
            let message = self.network.remove(0);
            if connected.contains(&message.from) && connected.contains(&message.to) {
                self.step(message);
            }
        }
    }

    /// Lets the leases of the connected nodes expire, and elects one of them.
    pub fn elect(&mut self, id: u64, connected: &[u64]) {
        for &other in connected {
            self.node(other).raft.election_elapsed = self.config.election_tick;
        }
        self.node(id).campaign().unwrap();
        self.settle(connected);
        assert_eq!(self.node(id).raft.state, StateRole::Leader);
    }

    /// Ticks for the longest election timeout.
    pub fn expire_timer(&mut self, id: u64) {
        for _ in 0..2 * self.config.election_tick {
            self.node(id).tick();
        }
    }

    /// Commits a command and returns its index.
    pub fn write(&mut self, leader: u64, connected: &[u64]) -> u64 {
        self.node(leader).propose(vec![], b"write".to_vec()).unwrap();
        self.settle(connected);
        let log = &self.node(leader).raft.raft_log;
        assert_eq!(log.applied, log.last_index());
        log.applied
    }

    pub fn read_index(&mut self, id: u64, context: &[u8]) -> Option<u64> {
        self.process(id);
        let found = self.reads.iter().find(|(at, read)| *at == id && read.request_ctx == context);
        found.map(|(_, read)| read.index)
    }

    pub fn assert_not_stale(&mut self, id: u64, context: &[u8], written: u64) {
        if let Some(index) = self.read_index(id, context) {
            assert!(index >= written, "BUG: read index {index} after a write at index {written}");
        }
    }
}
