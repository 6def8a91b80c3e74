use std::collections::BTreeMap;

use crate::input::Words;

const ABSENT: &str = "-";

/// A key/value state machine for the commands of [`Input::Request`](crate::Input::Request).
#[derive(Clone, Debug, Default)]
pub struct Store {
    values: BTreeMap<String, String>,
    digest: u64,
}

impl Store {
    /// Returns whether a command leaves the store unchanged.
    pub fn is_read(command: &str) -> bool {
        command.starts_with("get ")
    }

    /// Executes a command, and returns the result for [`Reply::Ok`](crate::Reply::Ok).
    pub fn apply(&mut self, command: &str) -> String {
        let mut words = Words(command);
        let (kind, key) = (words.word(), words.word());
        let current = self.values.get(key).map_or(ABSENT, String::as_str);
        match kind {
            "get" => current.into(),
            "put" => {
                self.put(key, words.0);
                String::new()
            }
            "cas" => {
                let matches = words.word() == current;
                if matches {
                    self.put(key, words.0);
                }
                matches.to_string()
            }
            _ => panic!("unknown command {command}"),
        }
    }

    fn put(&mut self, key: &str, value: &str) {
        let hash_with_key = |value: &str| hash([key, value].join(" ").as_bytes());
        if let Some(old) = self.values.insert(key.into(), value.into()) {
            self.digest = self.digest.wrapping_sub(hash_with_key(&old));
        }
        self.digest = self.digest.wrapping_add(hash_with_key(value));
    }

    /// Returns a hash of the contents, for [`Event::Digest`](crate::Event::Digest).
    pub fn digest(&self) -> u64 {
        self.digest
    }

    /// Returns the contents in a deterministic encoding.
    pub fn snapshot(&self) -> Vec<u8> {
        join_records(self.values.iter().flat_map(|(key, value)| [key, value]))
    }

    /// Reverses [`Store::snapshot`].
    pub fn restore(snapshot: &[u8]) -> Store {
        let mut store = Store::default();
        for [key, value] in split_records(snapshot).0.as_chunks().0 {
            store.put(&String::from_utf8_lossy(key), &String::from_utf8_lossy(value));
        }
        store
    }
}

/// Returns the 64-bit FNV-1a hash of `data`.
pub fn hash(data: &[u8]) -> u64 {
    let mix = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3);
    data.iter().fold(0xcbf2_9ce4_8422_2325, mix)
}

/// Concatenates records, each with its length as a prefix.
pub fn join_records(records: impl IntoIterator<Item: AsRef<[u8]>>) -> Vec<u8> {
    let mut data = Vec::new();
    for record in records {
        data.extend((record.as_ref().len() as u32).to_be_bytes());
        data.extend_from_slice(record.as_ref());
    }
    data
}

/// Returns the complete records at the start of `data`, and the bytes after them.
pub fn split_records(mut data: &[u8]) -> (Vec<&[u8]>, &[u8]) {
    let mut records = Vec::new();
    while let Some((length, body)) = data.split_first_chunk()
        && let Some((record, rest)) = body.split_at_checked(u32::from_be_bytes(*length) as usize)
    {
        records.push(record);
        data = rest;
    }
    (records, data)
}
