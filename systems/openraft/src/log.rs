//! The log and the vote, in one file of records.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeBounds;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, Mutex, MutexGuard};

use labrys::{Event, join_records};
use openraft::storage::RaftLogStorage;
use openraft::{EntryPayload, LogState, RaftLogReader};
use serde::{Deserialize, Serialize};

use crate::report::position;
use crate::{Entry, Flushed, LogId, Shared, StorageResult, Types, Vote, complete, decode, encode};

const FILE: &str = "log";

#[derive(Serialize, Deserialize)]
enum Record {
    Vote(Vote),
    Committed(Option<LogId>),
    Entry(Entry),
    Truncate(u64),
    Purge(LogId),
}

#[derive(Default)]
struct Contents {
    vote: Option<Vote>,
    committed: Option<LogId>,
    purged: Option<LogId>,
    entries: BTreeMap<u64, Entry>,
    /// The client requests that were ever among the entries.
    requests: BTreeSet<u64>,
}

impl Contents {
    fn update(&mut self, record: Record) {
        match record {
            Record::Vote(vote) => self.vote = Some(vote),
            Record::Committed(id) => self.committed = id,
            Record::Entry(entry) => {
                if let EntryPayload::Normal(command) = &entry.payload {
                    self.requests.insert(command.request);
                }
                self.entries.insert(entry.log_id.index, entry);
            }
            Record::Truncate(index) => drop(self.entries.split_off(&index)),
            Record::Purge(id) => {
                self.entries = self.entries.split_off(&(id.index + 1));
                self.purged = Some(id);
            }
        }
    }

    /// Returns the shortest file with these contents.
    fn compacted(&self) -> Vec<u8> {
        let records = std::iter::once(Record::Committed(self.committed))
            .chain(self.purged.map(Record::Purge))
            .chain(self.vote.map(Record::Vote))
            .chain(self.entries.values().cloned().map(Record::Entry));
        join_records(records.map(|record| encode(&record)))
    }

    fn last(&self) -> Option<LogId> {
        self.entries.values().next_back().map(|entry| entry.log_id).or(self.purged)
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Saving {
    Synced,
    Unsynced,
    Never,
}

#[derive(Clone)]
pub struct Log {
    shared: Arc<Shared>,
    contents: Arc<Mutex<Contents>>,
    save_committed: Saving,
    skips_sync: bool,
    /// Whether a replication task has this handle.
    is_reader: bool,
}

impl Log {
    /// Recovers the file, and reports its entries.
    pub fn open(shared: Arc<Shared>) -> Log {
        let mut contents = Contents::default();
        for record in shared.context.recover_records(FILE) {
            contents.update(decode(record));
        }
        shared.reporter().recover(contents.vote, contents.committed);
        shared.reporter().snapshot(position(contents.purged));
        shared.contract().recover(contents.vote, contents.committed, contents.purged);
        for entry in contents.entries.values() {
            shared.reporter().entry(entry);
            shared.check(|contract| contract.append(entry));
        }
        let modes =
            [("synced", Saving::Synced), ("unsynced", Saving::Unsynced), ("never", Saving::Never)];
        Log {
            contents: Arc::new(Mutex::new(contents)),
            save_committed: shared.context.choice("save-committed", &modes),
            skips_sync: shared.context.setting("skip-sync"),
            is_reader: false,
            shared,
        }
    }

    pub fn last(&self) -> Option<LogId> {
        self.contents().last()
    }

    pub fn has_appended(&self, request: u64) -> bool {
        self.contents().requests.contains(&request)
    }

    fn contents(&self) -> MutexGuard<'_, Contents> {
        self.contents.lock().unwrap()
    }

    /// Removes all entries after the first `count`.
    async fn keep(&self, count: u64) -> StorageResult<()> {
        self.shared.reporter().truncate(count + 1);
        self.shared.contract().truncate(count);
        self.write(Record::Truncate(count));
        self.shared.sync(FILE).await
    }

    fn write(&self, record: Record) {
        self.shared.context.append(FILE, &join_records([encode(&record)]));
        self.contents().update(record);
    }
}

impl RaftLogReader<Types> for Log {
    #[cfg(not(feature = "v0_9"))]
    async fn read_vote(&mut self) -> StorageResult<Option<Vote>> {
        self.shared.jitter().await;
        Ok(self.contents().vote)
    }

    async fn try_get_log_entries<R: RangeBounds<u64> + Send>(
        &mut self,
        range: R,
    ) -> StorageResult<Vec<Entry>> {
        self.shared.jitter().await;
        if self.is_reader {
            self.shared.stall(16).await;
        }
        Ok(self.contents().entries.range(range).map(|(_, entry)| entry.clone()).collect())
    }
}

impl RaftLogStorage<Types> for Log {
    type LogReader = Log;

    async fn get_log_state(&mut self) -> StorageResult<LogState<Types>> {
        let contents = self.contents();
        Ok(LogState { last_purged_log_id: contents.purged, last_log_id: contents.last() })
    }

    async fn get_log_reader(&mut self) -> Log {
        Log { is_reader: true, ..self.clone() }
    }

    async fn save_vote(&mut self, vote: &Vote) -> StorageResult<()> {
        self.shared.reporter().vote(*vote);
        self.shared.check(|contract| contract.save_vote(*vote));
        self.write(Record::Vote(*vote));
        self.shared.sync(FILE).await?;
        self.shared.contract().sync_vote();
        // The library counts on writes to complete in order, even if their callbacks are late.
        self.shared.context.report(Event::Durable(position(self.last())));
        Ok(())
    }

    #[cfg(feature = "v0_9")]
    async fn read_vote(&mut self) -> StorageResult<Option<Vote>> {
        Ok(self.contents().vote)
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> StorageResult<()> {
        self.shared.reporter().commit(position(committed).index);
        self.shared.check(|contract| contract.commit(committed));
        if self.save_committed != Saving::Never {
            self.write(Record::Committed(committed));
        }
        if self.save_committed == Saving::Synced {
            self.shared.sync(FILE).await?;
        }
        Ok(())
    }

    async fn read_committed(&mut self) -> StorageResult<Option<LogId>> {
        Ok(self.contents().committed)
    }

    async fn append<I>(&mut self, entries: I, callback: Flushed) -> StorageResult<()>
    where
        I: IntoIterator<Item = Entry> + Send,
    {
        for entry in entries {
            self.shared.reporter().check_contiguous(self.last(), entry.log_id);
            self.shared.reporter().entry(&entry);
            self.shared.check(|contract| contract.append(&entry));
            self.write(Record::Entry(entry));
        }
        let (log, last) = (self.clone(), self.contents().last());
        tokio::spawn(async move {
            if !log.skips_sync {
                if let Err(error) = log.shared.sync(FILE).await {
                    return complete(callback, Err(error));
                }
                log.shared.context.report(Event::Durable(position(last)));
            }
            complete(callback, Ok(()));
        });
        Ok(())
    }

    #[cfg(feature = "v0_9")]
    async fn truncate(&mut self, first: LogId) -> StorageResult<()> {
        self.keep(first.index).await
    }

    #[cfg(not(feature = "v0_9"))]
    async fn truncate_after(&mut self, last: Option<LogId>) -> StorageResult<()> {
        self.keep(position(last).index).await
    }

    async fn purge(&mut self, last: LogId) -> StorageResult<()> {
        self.shared.jitter().await;
        self.shared.reporter().snapshot(position(last));
        // 0.9 purges early in nearly every installation (early-purge), which would hide its other bugs.
        let is_early = cfg!(feature = "v0_9") && self.shared.installations.load(Relaxed) > 0;
        self.shared.check(|contract| contract.purge(last, is_early));
        self.contents().update(Record::Purge(last));
        self.shared.context.replace(FILE, &self.contents().compacted());
        self.shared.sync(FILE).await
    }
}
