//! The conformance node of the Rust client. `sdk/conformance/vectors.txt` specifies its behavior.

use std::sync::Arc;
use std::time::Duration;

use labrys::{Env, Event, Input, Position, Reply, Role, Store, Summary, Vote, hash, join_records};

const LAST: Position = Position { index: 4, term: 2 };

struct Node {
    env: Arc<Env>,
    store: Store,
}

impl labrys::Node for Node {
    const FEATURES: &str = "state members";

    fn start(env: Arc<Env>) -> Node {
        env.print(&format!("node {} starts at {}", env.id, env.now().as_nanos()));
        env.report(Event::Voters { voters: &env.voters, outgoing: &[] });
        if env.id == 2 {
            env.replace("text", env.setting::<String>("text").as_bytes());
            env.replace("data", &env.files["data"]);
        }
        for record in env.recover_records("log") {
            env.print(&String::from_utf8_lossy(record));
        }
        Node { env, store: Store::default() }
    }

    fn handle(&mut self, input: Input) {
        let env = &self.env;
        match input {
            Input::Message { from, data } => env.send(from, &data, Summary::Other),
            Input::Timer(id) => env.set_timer(id, env.now()),
            Input::Synced(id) => env.sync(id),
            Input::Request { id, command } => request(env, &mut self.store, id, &command),
            Input::Members { id, voters, learners } => {
                env.report(Event::Voters { voters: &voters, outgoing: &learners });
                env.reply(id, Reply::Ok(String::new()));
            }
            Input::Transfer { id, target } => env.reply(id, Reply::Redirect(Some(target))),
            Input::Snapshot { id } => env.reply(id, Reply::Ok(String::new())),
            Input::Campaign { id } => env.reply(id, Reply::Fail("campaign".into())),
            Input::Closed { connection, is_complete } => {
                env.via(connection);
                env.send(if is_complete { 3 } else { 2 }, b"", Summary::Other);
                env.close(connection);
            }
            other => panic!("unexpected input {other:?}"),
        }
    }
}

fn request(env: &Env, store: &mut Store, id: u64, command: &str) {
    match command.split(' ').next().unwrap_or_default() {
        "texts" => {
            for text in ["", "two\nlines"] {
                env.reply(id, Reply::Ok(text.into()));
                env.reply(id, Reply::Fail(text.into()));
                env.reply(id, Reply::Unknown(text.into()));
                env.print(text);
            }
        }
        "outputs" => outputs(env),
        "crash" => panic!("on purpose"),
        "abort" => labrys::abort("on purpose"),
        "events" => events(env, id),
        "annotations" => {
            env.report(Event::Source("vote (raft:7)"));
            env.report(Event::Fields("Term: 3"));
            env.report(Event::Cause(2));
        }
        "summaries" => summaries(env),
        "hash" => env.report(Event::Digest { index: 0, hash: hash(b"foobar") }),
        "get" | "put" | "cas" => env.reply(id, Reply::Ok(store.apply(command))),
        "restore" => {
            let (snapshot, digest) = (store.snapshot(), store.digest());
            store.apply("put stale 1");
            env.print(&(store.digest() == digest).to_string());
            *store = Store::restore(&snapshot);
            env.print(&(store.digest() == digest).to_string());
        }
        "records" => env.append("log", &join_records(["abc", "defg"])),
        _ => {
            env.print(command);
            env.reply(id, Reply::Ok(command.into()));
        }
    }
}

fn outputs(env: &Env) {
    env.send(2, b"hi", Summary::VoteRequest { term: 3, last: LAST });
    env.send(2, b"", Summary::AppendRequest { term: 3, previous: None });
    env.send(2, b"", Summary::AppendResponse { term: 3, matched: Some(4) });
    env.set_timer(1, Duration::ZERO);
    env.cancel_timer(1);
    env.append("log", b"hi");
    env.delete("log");
    env.fsync();
    env.sync_file(1, "log");
    env.fsync_file("log");
}

fn summaries(env: &Env) {
    env.send(2, b"", Summary::PreVoteRequest { term: 3, last: LAST });
    env.send(2, b"", Summary::PreVoteResponse { term: 3, granted: true });
    env.send(2, b"", Summary::VoteResponse { term: 3, granted: false });
    env.send(2, b"", Summary::AppendRequest { term: 3, previous: Some(LAST) });
    env.send(2, b"", Summary::AppendResponse { term: 3, matched: None });
    env.send(2, b"", Summary::SnapshotRequest { term: 3, last: LAST });
    env.send(2, b"", Summary::SnapshotResponse { term: 3 });
    env.send(2, b"", Summary::TimeoutNow { term: 3 });
}

fn events(env: &Env, id: u64) {
    let state = |term, vote, role, commit| env.report(Event::State { term, vote, role, commit });
    state(0, Vote::None, Role::Follower, Some(0));
    state(1, Vote::Unknown, Role::PreCandidate, None);
    state(2, Vote::For(1), Role::Candidate, Some(3));
    state(i64::MAX as u64, Vote::For(1), Role::Leader, Some(3));
    env.report(Event::Voters { voters: &[1, 2], outgoing: &[3] });
    env.report(Event::Entry { at: LAST, hash: u64::MAX });
    env.report(Event::Config { index: 4, voters: &[1, 2], outgoing: &[3] });
    env.report(Event::Config { index: 4, voters: &[], outgoing: &[] });
    env.report(Event::Truncate(4));
    env.report(Event::Snapshot(Position { index: 3, term: 2 }));
    env.report(Event::Durable(Position { index: 3, term: 2 }));
    env.report(Event::Apply { index: 4, hash: 1 << 63 });
    env.report(Event::Restore(3));
    env.report(Event::Digest { index: 4, hash: u64::MAX });
    env.report(Event::Read(id));
    env.report(Event::Execute { session: 5, sequence: 6, index: 4 });
    env.report(Event::Violation { property: "My Own Rule", evidence: "two\nlines" });
}

fn main() -> std::io::Result<()> {
    labrys::serve::<Node>()
}
