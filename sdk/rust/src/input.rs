use base64::prelude::{BASE64_STANDARD, Engine};

use crate::abort;

/// An input of a node. Answer each one that has an `id` with [`Env::reply`](crate::Env::reply).
#[derive(Debug, PartialEq)]
#[non_exhaustive]
pub enum Input {
    /// A message, which may be late, duplicated or reordered.
    Message { from: u64, data: Vec<u8> },
    /// A timer has expired.
    Timer(u32),
    /// A call of [`Env::sync`](crate::Env::sync) has completed.
    Synced(u64),
    /// `get KEY`, `put KEY VALUE` or `cas KEY OLD NEW`. A request is delivered at most once, and its
    /// ID is unique in the run.
    Request { id: u64, command: String },
    /// Reply `Ok` once exactly these voters are committed. The request is repeated until then
    /// (feature `members`). There are learners only with the feature `learners`.
    Members { id: u64, voters: Vec<u64>, learners: Vec<u64> },
    /// Start an election (feature `campaign`).
    Campaign { id: u64 },
    /// A [connection](crate::Env::via) has ended: complete if the node has closed it and all its
    /// messages have arrived, and otherwise refused or broken.
    Closed { connection: u64, is_complete: bool },
    /// Transfer leadership (feature `transfer`).
    Transfer { id: u64, target: u64 },
    /// Take a snapshot and compact the log (feature `snapshot`).
    Snapshot { id: u64 },
}

impl Input {
    /// The ID in [`Input::Synced`] if the oldest sync has failed (feature `disk-errors`).
    pub const FAILED_SYNC: u64 = i64::MAX as u64;

    pub(crate) fn parse(kind: &str, mut words: Words) -> Input {
        let id = words.number();
        match kind {
            "message" => Input::Message { from: id, data: decode(words.word()) },
            "timer" => Input::Timer(id as u32),
            "synced" => Input::Synced(id),
            "request" => Input::Request { id, command: words.0.into() },
            "members" => Input::Members { id, voters: words.list(), learners: words.list() },
            "campaign" => Input::Campaign { id },
            "closed" => Input::Closed { connection: id, is_complete: words.number() != 0 },
            "transfer" => Input::Transfer { id, target: words.number() },
            "snapshot" => Input::Snapshot { id },
            _ => abort(&format!("unknown input {kind}")),
        }
    }
}

/// The unread part of a line.
pub(crate) struct Words<'a>(pub &'a str);

impl<'a> Words<'a> {
    pub fn word(&mut self) -> &'a str {
        let (word, rest) = self.0.split_once(' ').unwrap_or((self.0, ""));
        self.0 = rest;
        word
    }

    pub fn number(&mut self) -> u64 {
        parse_number(self.word())
    }

    pub fn list(&mut self) -> Vec<u64> {
        self.word().split_terminator(',').filter(|item| *item != "-").map(parse_number).collect()
    }
}

fn parse_number(word: &str) -> u64 {
    word.parse().unwrap_or_else(|_| abort(&format!("expected a number, not {word:?}")))
}

pub(crate) fn decode(word: &str) -> Vec<u8> {
    let digits = if word == "-" { "" } else { word };
    BASE64_STANDARD.decode(digits).unwrap_or_else(|error| abort(&error.to_string()))
}
