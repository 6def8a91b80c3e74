//! The state machine.

use std::collections::BTreeMap;

use super::events;

// These delimit a snapshot, which a solution may save inside a message of its own.
const BEGIN: &str = "begin snapshot\n";
const END: &str = "\nend snapshot";

#[derive(Default)]
pub struct Store {
    /// The last index in the snapshot from which this store was restored.
    pub restored: u64,
    values: BTreeMap<String, String>,
}

impl Store {
    /// Executes `ID REQUEST`, and returns the ID and the reply.
    pub fn execute(&mut self, command: &str) -> Option<(u64, String)> {
        let words: Vec<_> = command.split(' ').collect();
        let [id, operation, key, arguments @ ..] = &words[..] else { return None };
        let id = id.parse().ok()?;
        let value = self.values.get(*key).map_or("-", String::as_str);
        let (reply, new) = match (*operation, arguments) {
            ("get", []) => (format!("ok {value}"), None),
            ("put", [new]) => ("ok".into(), Some(new)),
            ("cas", [old, new]) if *old == value => ("ok true".into(), Some(new)),
            ("cas", [_, _]) => ("ok false".into(), None),
            _ => return None,
        };
        self.values.extend(new.map(|new| (key.to_string(), new.to_string())));
        Some((id, reply))
    }

    pub fn snapshot(&self, index: u64) -> String {
        let pairs: String = self.values.iter().flat_map(|(k, v)| ["\n", k, " ", v]).collect();
        format!("{BEGIN}{index}{pairs}{END}")
    }

    pub fn restore(snapshot: &[u8]) -> Option<Self> {
        let text = String::from_utf8_lossy(snapshot);
        let mut lines = text.split_once(BEGIN)?.1.rsplit_once(END)?.0.lines();
        let restored = lines.next()?.parse().ok()?;
        let pairs = lines.filter_map(|line| line.split_once(' '));
        events::report(&format!("restore {restored}"));
        Some(Self { restored, values: pairs.map(|(k, v)| (k.into(), v.into())).collect() })
    }

    pub fn install(&mut self, index: u64, snapshot: &[u8]) {
        *self = Self::restore(snapshot).unwrap_or_default();
        if self.restored != index {
            events::report(&format!(
                "violation Snapshot_Integrity a snapshot with index {index} ends at entry {}",
                self.restored
            ));
        }
    }
}
