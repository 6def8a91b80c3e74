use std::collections::BTreeMap;
use std::fmt::Display;
use std::str::FromStr;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

use crate::input::{Words, decode};
use crate::output::{Data, Text, emit, emit_send};
use crate::{Event, Reply, Summary, abort, split_records};

/// A node's only connection to the outside.
///
/// The simulator performs its calls in order, and may crash the node between any two. Nothing waits
/// for the disk unless the node calls [`Env::fsync`].
#[derive(Default)]
pub struct Env {
    /// The number of this node, from 1.
    pub id: u64,
    /// The seed of [`Env::random`], which differs for each start.
    pub seed: u64,
    /// The initial voters of the cluster.
    pub voters: Vec<u64>,
    /// The settings of the system file.
    pub settings: BTreeMap<String, String>,
    /// The contents of the disk at the start.
    pub files: BTreeMap<String, Vec<u8>>,
    now: AtomicU64,
    draws: AtomicU64,
}

impl Env {
    pub(crate) fn parse(id: u64, now: u64, mut words: Words) -> Env {
        let (seed, voters) = (words.number(), words.list());
        let mut env = Env { id, seed, voters, now: now.into(), ..Env::default() };
        while let Some((key, value)) = words.word().split_once('=') {
            if let Some(file) = key.strip_prefix('@') {
                env.files.insert(file.into(), decode(value));
            } else {
                let value = value.replace("%20", " ").replace("%0A", "\n").replace("%25", "%");
                env.settings.insert(key.into(), value);
            }
        }
        env
    }

    pub(crate) fn set_now(&self, nanos: u64) {
        self.now.store(nanos, Relaxed);
    }

    /// Returns the node's monotonic clock.
    pub fn now(&self) -> Duration {
        Duration::from_nanos(self.now.load(Relaxed))
    }

    /// Returns a seeded random number below `bound` (SplitMix64).
    pub fn random(&self, bound: u64) -> u64 {
        let mut x = self.seed.wrapping_add(self.draws.fetch_add(0x9e37_79b9_7f4a_7c15, Relaxed));
        x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (x ^ (x >> 31)) % bound
    }

    /// Parses a setting, and [aborts](abort) if it is missing or invalid.
    pub fn setting<T: FromStr<Err: Display>>(&self, name: &str) -> T {
        let Some(value) = self.settings.get(name) else {
            abort(&format!("the system file declares no setting {name}"))
        };
        value.parse().unwrap_or_else(|error| abort(&format!("{name}={value}: {error}")))
    }

    /// Returns the value that a setting selects by name, and [aborts](abort) if there is none.
    pub fn choice<T: Copy>(&self, name: &str, choices: &[(&str, T)]) -> T {
        let value: String = self.setting(name);
        let Some((_, chosen)) = choices.iter().find(|choice| choice.0 == value) else {
            let names: Vec<_> = choices.iter().map(|choice| choice.0).collect();
            abort(&format!("{name}={value}: expected one of {}", names.join(", ")))
        };
        *chosen
    }

    /// Sends a message, which may be lost, duplicated or reordered.
    pub fn send(&self, to: u64, data: &[u8], summary: Summary) {
        emit_send(to, data, summary);
    }

    /// Puts the next message on a connection, whose messages arrive in order and at most once. After
    /// one is lost, no other arrives, and the node gets [`Input::Closed`](crate::Input::Closed).
    pub fn via(&self, connection: u64) {
        emit!("via {connection}");
    }

    /// Asks for [`Input::Closed`](crate::Input::Closed) when all messages of a connection have arrived.
    pub fn close(&self, connection: u64) {
        emit!("close {connection}");
    }

    /// Answers the [`Input`](crate::Input) with this ID.
    pub fn reply(&self, id: u64, reply: Reply) {
        match reply {
            Reply::Ok(result) => emit!("ok {id}{}", Text(&result)),
            Reply::Fail(reason) => emit!("fail {id}{}", Text(&reason)),
            Reply::Redirect(leader) => emit!("redirect {id} {}", leader.unwrap_or(0)),
            Reply::Unknown(reason) => emit!("unknown {id}{}", Text(&reason)),
        }
    }

    /// Starts or restarts a one-shot timer, whose ID must be below 2³¹.
    pub fn set_timer(&self, id: u32, delay: Duration) {
        emit!("timer {id} {}", i64::try_from(delay.as_nanos()).unwrap_or(i64::MAX));
    }

    /// Cancels a timer.
    pub fn cancel_timer(&self, id: u32) {
        emit!("cancel {id}");
    }

    /// Appends to a file. Until it is synced, a power loss may keep any prefix of the data.
    pub fn append(&self, file: &str, data: &[u8]) {
        emit!("append {file} {}", Data(data));
    }

    /// Replaces a file atomically. It is durable only after a sync.
    pub fn replace(&self, file: &str, data: &[u8]) {
        emit!("replace {file} {}", Data(data));
    }

    /// Deletes a file.
    pub fn delete(&self, file: &str) {
        emit!("delete {file}");
    }

    /// Starts to sync all earlier writes. The node keeps running, and later gets
    /// [`Input::Synced`](crate::Input::Synced). The ID must be below 2⁶³.
    pub fn sync(&self, id: u64) {
        emit!("sync {id}");
    }

    /// Syncs all earlier writes. Later outputs and inputs wait until they are durable.
    pub fn fsync(&self) {
        emit!("fsync");
    }

    /// Like [`Env::sync`], but covers only one file, as on a real disk.
    pub fn sync_file(&self, id: u64, file: &str) {
        emit!("sync {id} {file}");
    }

    /// Like [`Env::fsync`], but covers only one file.
    pub fn fsync_file(&self, file: &str) {
        emit!("fsync {file}");
    }

    /// Returns the [records](crate::join_records) that a file held at the start. An incomplete
    /// record at its end is removed, so that the node can append again.
    pub fn recover_records(&self, file: &str) -> Vec<&[u8]> {
        let data = self.files.get(file).map_or(&[][..], Vec::as_slice);
        let (records, torn) = split_records(data);
        if !torn.is_empty() {
            self.replace(file, &data[..data.len() - torn.len()]);
        }
        records
    }

    /// Adds a line to the trace, and to the node's log in the report.
    pub fn print(&self, text: &str) {
        emit!("print{}", Text(text));
    }

    /// Reports an event. [`Event`] describes the required order.
    pub fn report(&self, event: Event) {
        event.emit();
    }

    /// Crashes the node because the library has returned a fatal error. This is a finding.
    pub fn crash(&self, reason: &str) {
        emit!("crash{}", Text(reason));
    }
}
