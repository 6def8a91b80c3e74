//! Writes the library's messages to the log of a node.

use std::fmt::{Arguments, Write};
use std::sync::Arc;

use labrys::Env;
use slog::{Drain, KV, Key, Level, Logger, Never, OwnedKVList, Record, Serializer};

pub fn of(env: &Arc<Env>) -> Logger {
    let level: Level = env.setting::<String>("log-level").parse().expect("a declared level");
    Logger::root(NodeLog(env.clone()).filter_level(level).ignore_res(), slog::o!())
}

struct NodeLog(Arc<Env>);

impl Drain for NodeLog {
    type Ok = ();
    type Err = Never;

    fn log(&self, record: &Record, _: &OwnedKVList) -> Result<(), Never> {
        let mut line = Line(format!("{} {}", record.level().as_str(), record.msg()));
        record.kv().serialize(record, &mut line).expect("writing to a string succeeds");
        self.0.print(&line.0);
        Ok(())
    }
}

struct Line(String);

impl Serializer for Line {
    fn emit_arguments(&mut self, key: Key, value: &Arguments) -> slog::Result {
        Ok(write!(self.0, ", {key}: {value}")?)
    }
}
