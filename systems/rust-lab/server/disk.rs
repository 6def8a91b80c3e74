//! A persister whose saves are atomic and durable.

use std::fs::{self, File};
use std::io::{self, Write};
use std::sync::Mutex;

use crate::raft::persister::Persister;

/// Its file holds the length of the state, the state, and the snapshot.
pub struct FilePersister {
    name: &'static str,
    saved: Mutex<(Vec<u8>, Vec<u8>)>,
}

impl FilePersister {
    pub fn open(name: &'static str) -> io::Result<Self> {
        let data = if fs::exists(name)? { fs::read(name)? } else { Vec::new() };
        let (state, snapshot) = data
            .split_first_chunk()
            .map(|(length, rest)| rest.split_at(usize::from_be_bytes(*length)))
            .unwrap_or_default();
        Ok(Self { name, saved: Mutex::new((state.to_vec(), snapshot.to_vec())) })
    }

    fn save(&self, state: Vec<u8>, snapshot: Option<Vec<u8>>) -> io::Result<()> {
        let mut saved = self.saved.lock().unwrap();
        let snapshot = snapshot.unwrap_or_else(|| saved.1.clone());
        if state != saved.0 || snapshot != saved.1 {
            let temporary = format!("{}.new", self.name);
            let mut file = File::create(&temporary)?;
            file.write_all(&[&state.len().to_be_bytes()[..], &state, &snapshot].concat())?;
            file.sync_all()?;
            fs::rename(temporary, self.name)?;
            File::open(".")?.sync_all()?;
            *saved = (state, snapshot);
        }
        Ok(())
    }
}

impl Persister for FilePersister {
    fn raft_state(&self) -> Vec<u8> {
        self.saved.lock().unwrap().0.clone()
    }

    fn snapshot(&self) -> Vec<u8> {
        self.saved.lock().unwrap().1.clone()
    }

    fn save_raft_state(&self, state: Vec<u8>) {
        self.save(state, None).expect("the lab's disk does not fail");
    }

    fn save_state_and_snapshot(&self, state: Vec<u8>, snapshot: Vec<u8>) {
        self.save(state, Some(snapshot)).expect("the lab's disk does not fail");
    }
}
