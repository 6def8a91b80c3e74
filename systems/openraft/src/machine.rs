//! The state machine and its snapshots. The library allows two designs, and the setting `persist`
//! selects one: either snapshots are durable, or the state machine is after each `apply`.

use std::io::Cursor;
use std::sync::{Arc, Mutex, MutexGuard};

use labrys::{Env, Event, Store};
use openraft::storage::RaftStateMachine;
use openraft::{EntryPayload, RaftSnapshotBuilder};
#[cfg(not(feature = "v0_9"))]
use {
    futures_util::{Stream, TryStreamExt},
    openraft::storage::EntryResponder,
};

use crate::contract::check_snapshot;
use crate::report::{hash, position};
use crate::{
    Entry, LogId, Members, Shared, Snapshot, SnapshotMeta, StorageResult, Types, decode, encode,
};

const FILE: &str = "snapshot";

pub type SnapshotData = Box<Cursor<Vec<u8>>>;

#[derive(Default)]
struct State {
    applied: Option<LogId>,
    members: Members,
    store: Store,
}

impl State {
    fn encode(&self) -> Vec<u8> {
        encode(&(self.applied, &self.members, self.store.snapshot()))
    }

    fn decode(data: &[u8]) -> State {
        let (applied, members, store): (_, _, Vec<u8>) = decode(data);
        State { applied, members, store: Store::restore(&store) }
    }

    #[cfg_attr(not(feature = "v0_9"), expect(unused_variables))]
    fn to_snapshot(&self, env: &Env) -> Snapshot {
        let meta = SnapshotMeta {
            last_log_id: self.applied,
            last_membership: self.members.clone(),
            #[cfg(feature = "v0_9")]
            snapshot_id: env.random(u64::MAX).to_string(),
        };
        Snapshot { meta, snapshot: Box::new(Cursor::new(self.encode())) }
    }
}

#[derive(Clone)]
pub struct Machine {
    shared: Arc<Shared>,
    is_durable: bool,
    state: Arc<Mutex<State>>,
    snapshot: Arc<Mutex<Option<Snapshot>>>,
}

impl Machine {
    /// Recovers the file, and completes the report of what the node has recovered.
    pub fn open(shared: Arc<Shared>) -> Machine {
        let context = &shared.context;
        let is_durable = context.choice("persist", &[("snapshot", false), ("machine", true)]);
        let saved = context.files.get(FILE).map(|data| State::decode(data));
        let snapshot =
            saved.as_ref().filter(|_| !is_durable).map(|state| state.to_snapshot(context));
        let state = saved.unwrap_or_default();
        shared.reporter().restore(position(state.applied), &state.members);
        shared.contract().snapshot(state.applied);
        shared.contract().persist(state.applied);
        Machine {
            shared,
            is_durable,
            state: Arc::new(state.into()),
            snapshot: Arc::new(snapshot.into()),
        }
    }

    pub fn read(&self, command: &str) -> String {
        self.state().store.apply(command)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    async fn execute_all(
        &self,
        entries: impl IntoIterator<Item = Entry>,
    ) -> StorageResult<Vec<String>> {
        self.shared.jitter().await;
        let results = entries.into_iter().map(|entry| self.execute(entry)).collect();
        if self.is_durable {
            let data = self.state().encode();
            let last = self.state().applied;
            self.persist(&data, last).await?;
        }
        Ok(results)
    }

    fn execute(&self, entry: Entry) -> String {
        let (mut state, index) = (self.state(), position(entry.log_id).index);
        self.shared.context.report(Event::Apply { index, hash: hash(&entry) });
        state.applied = Some(entry.log_id);
        let mut result = String::new();
        match &entry.payload {
            EntryPayload::Blank => {}
            EntryPayload::Normal(command) => result = state.store.apply(&command.text),
            EntryPayload::Membership(members) => {
                state.members = Members::new(state.applied, members.clone())
            }
        }
        self.shared.context.report(Event::Digest { index, hash: state.store.digest() });
        self.shared.check(|contract| contract.apply(entry, &result));
        result
    }

    /// Makes a snapshot the current one, and returns false if there is a newer one.
    fn offer(&self, snapshot: &Snapshot) -> bool {
        self.shared.contract().snapshot(snapshot.meta.last_log_id);
        let mut current = self.snapshot.lock().unwrap();
        let is_newest =
            current.as_ref().is_none_or(|old| old.meta.last_log_id <= snapshot.meta.last_log_id);
        if is_newest {
            *current = Some(snapshot.clone());
        }
        is_newest
    }

    async fn persist(&self, data: &[u8], last: Option<LogId>) -> StorageResult<()> {
        self.shared.context.replace(FILE, data);
        self.shared.sync(FILE).await?;
        self.shared.contract().persist(last);
        Ok(())
    }
}

pub struct Builder {
    machine: Machine,
    snapshot: Snapshot,
}

impl RaftSnapshotBuilder<Types> for Builder {
    #[cfg(not(feature = "v0_9"))]
    type SnapshotData = SnapshotData;

    async fn build_snapshot(&mut self) -> StorageResult<Snapshot> {
        self.machine.shared.jitter().await;
        self.machine.shared.stall(4).await;
        if self.machine.offer(&self.snapshot) && !self.machine.is_durable {
            let Snapshot { meta, snapshot } = &self.snapshot;
            self.machine.persist(snapshot.get_ref(), meta.last_log_id).await?;
        }
        Ok(self.snapshot.clone())
    }
}

impl RaftStateMachine<Types> for Machine {
    type SnapshotBuilder = Builder;
    #[cfg(not(feature = "v0_9"))]
    type SnapshotData = SnapshotData;

    async fn applied_state(&mut self) -> StorageResult<(Option<LogId>, Members)> {
        let state = self.state();
        Ok((state.applied, state.members.clone()))
    }

    #[cfg(feature = "v0_9")]
    async fn apply<I>(&mut self, entries: I) -> StorageResult<Vec<String>>
    where
        I: IntoIterator<Item = Entry> + Send,
    {
        self.execute_all(entries).await
    }

    #[cfg(not(feature = "v0_9"))]
    async fn apply<S>(&mut self, entries: S) -> StorageResult<()>
    where
        S: Stream<Item = StorageResult<EntryResponder<Types>>> + Unpin + Send,
    {
        let (entries, responders): (Vec<_>, Vec<_>) = entries.try_collect().await?;
        for (result, responder) in self.execute_all(entries).await?.into_iter().zip(responders) {
            if let Some(responder) = responder {
                responder.send(result);
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> Builder {
        Builder { machine: self.clone(), snapshot: self.state().to_snapshot(&self.shared.context) }
    }

    #[cfg(feature = "v0_9")]
    async fn begin_receiving_snapshot(&mut self) -> StorageResult<SnapshotData> {
        Ok(Box::default())
    }

    async fn install_snapshot(
        &mut self,
        meta: &SnapshotMeta,
        data: SnapshotData,
    ) -> StorageResult<()> {
        self.shared.jitter().await;
        self.shared.stall(2).await;
        let (applied, members) = (meta.last_log_id, meta.last_membership.clone());
        let received = State::decode(data.get_ref());
        let state = State { applied, members, store: received.store };
        let (data, last) = (state.encode(), position(applied));
        self.shared.reporter().restore(last, &state.members);
        self.shared.context.report(Event::Digest { index: last.index, hash: state.store.digest() });
        self.shared.check(|_| {
            check_snapshot((applied, &state.members), (received.applied, &received.members))
        });
        self.offer(&state.to_snapshot(&self.shared.context));
        *self.state() = state;
        self.persist(&data, applied).await?;
        self.shared.context.report(Event::Durable(last));
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> StorageResult<Option<Snapshot>> {
        self.shared.jitter().await;
        Ok(self.snapshot.lock().unwrap().clone())
    }
}
