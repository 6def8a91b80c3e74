use std::cell::RefCell;
use std::fmt::{self, Display, Formatter, Write};
use std::io;

use base64::display::Base64Display;
use base64::prelude::BASE64_STANDARD;

/// Identifies a log entry. Indexes start at 1, and the default is the end of an empty log.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Position {
    pub index: u64,
    pub term: u64,
}

/// The outcome of a request.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// The result may be empty; see [`Store::apply`](crate::Store::apply).
    Ok(String),
    /// The request has not taken effect and never will.
    Fail(String),
    /// Like `Fail`, for a node that is not the leader. Names the leader if it is known.
    Redirect(Option<u64>),
    /// The request may take effect. Not replying means the same.
    Unknown(String),
}

/// A message in terms of the Raft paper (feature `messages`).
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Summary {
    /// `term` is that of the proposed election, and `last` is the candidate's last entry.
    PreVoteRequest { term: u64, last: Position },
    /// If the pre-vote is granted, `term` is that of the request.
    PreVoteResponse { term: u64, granted: bool },
    /// `last` is the candidate's last entry.
    VoteRequest { term: u64, last: Position },
    /// The answer to a `VoteRequest`.
    VoteResponse { term: u64, granted: bool },
    /// `previous` is the entry before the new ones. Some heartbeats name none.
    AppendRequest { term: u64, previous: Option<Position> },
    /// `matched` is the last matching index, 0 if the response claims none, or `None` if it rejects.
    AppendResponse { term: u64, matched: Option<u64> },
    /// `last` is the last entry that the snapshot covers.
    SnapshotRequest { term: u64, last: Position },
    /// The answer to a `SnapshotRequest`.
    SnapshotResponse { term: u64 },
    /// Asks the target of a leadership transfer to start an election.
    TimeoutNow { term: u64 },
    /// Any other message.
    Other,
}

/// The role of a node. Learners are followers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Role {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// The vote of a node in its current term.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Vote {
    None,
    For(u64),
    /// The adapter can't observe it.
    Unknown,
}

/// An observation that enables invariants or improves reports.
///
/// Report an event before any message or reply that depends on it: first log changes, then the
/// state, then applied entries. At a start, first report the recovered snapshot, entries, voters and
/// state.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Event<'a> {
    /// Any of these has changed (feature `state`). `commit` is `None` if it can't be observed.
    State { term: u64, vote: Vote, role: Role, commit: Option<u64> },
    /// A new entry, durable or not, replaces all entries from its index on (feature `log`). Use
    /// the same [`hash`](crate::hash) of its contents as for `Apply`.
    Entry { at: Position, hash: u64 },
    /// The entry just reported changes the configuration (features `config-at-…`). The lists are
    /// empty if it holds only the difference.
    Config { index: u64, voters: &'a [u64], outgoing: &'a [u64] },
    /// The entries from this index on were removed (feature `log`).
    Truncate(u64),
    /// A snapshot replaced the log up to this entry (feature `log`).
    Snapshot(Position),
    /// The log is durable up to this entry (feature `durable`).
    Durable(Position),
    /// An entry was applied, with or without a command (feature `apply`).
    Apply { index: u64, hash: u64 },
    /// The state machine was restored from a snapshot with this index (feature `apply`).
    Restore(u64),
    /// The voters that the node counts (feature `members`). `outgoing` is for joint consensus.
    Voters { voters: &'a [u64], outgoing: &'a [u64] },
    /// The hash of the state machine after an entry.
    Digest { index: u64, hash: u64 },
    /// The linearizable read with this ID is being served from the state machine.
    Read(u64),
    /// Like `Read`, for a read that had to wait until its read index was applied.
    ReadAt { id: u64, index: u64 },
    /// An entry executed a deduplicated command.
    Execute { session: u64, sequence: u64, index: u64 },
    /// A rule of your own implementation is violated.
    Violation { property: &'a str, evidence: &'a str },
    /// Names the code that causes the outputs up to the next message.
    Source(&'a str),
    /// Describes the payload of the next message.
    Fields(&'a str),
    /// Attributes the following outputs to the nth message or client request since the node started,
    /// or to none for 0. It is only needed if handlers may run in a later step.
    Cause(u64),
}

thread_local! {
    /// The outputs of the current step, which need a single write.
    static BUFFER: RefCell<String> = const { RefCell::new(String::new()) };
}

macro_rules! emit {
    ($($argument:tt)*) => { $crate::output::push_line(format_args!($($argument)*)) };
}
pub(crate) use emit;

pub(crate) fn push_line(line: fmt::Arguments) {
    BUFFER.with_borrow_mut(|buffer| writeln!(buffer, "{line}").expect("formatting cannot fail"));
}

pub(crate) fn flush(pipe: &mut impl io::Write) -> io::Result<()> {
    BUFFER.with_borrow_mut(|buffer| pipe.write_all(buffer.drain(..).as_str().as_bytes()))
}

impl Event<'_> {
    pub(crate) fn emit(self) {
        match self {
            Event::State { term, vote, role, commit } => {
                let vote = match vote {
                    Vote::None => Some(0),
                    Vote::For(node) => Some(node),
                    Vote::Unknown => None,
                };
                let role = match role {
                    Role::Follower => "follower",
                    Role::PreCandidate => "precandidate",
                    Role::Candidate => "candidate",
                    Role::Leader => "leader",
                };
                emit!("state {term} {} {role} {}", or_unknown(vote), or_unknown(commit))
            }
            Event::Entry { at, hash } => emit!("entry {} {} {hash}", at.index, at.term),
            Event::Config { index, voters, outgoing } => {
                emit!("config {index} {} {}", List(voters), List(outgoing))
            }
            Event::Truncate(index) => emit!("truncate {index}"),
            Event::Snapshot(Position { index, term }) => emit!("snapshot {index} {term}"),
            Event::Durable(Position { index, term }) => emit!("durable {index} {term}"),
            Event::Apply { index, hash } => emit!("apply {index} {hash}"),
            Event::Restore(index) => emit!("restore {index}"),
            Event::Voters { voters, outgoing } => {
                emit!("voters {} {}", List(voters), List(outgoing))
            }
            Event::Digest { index, hash } => emit!("digest {index} {hash}"),
            Event::Read(id) => emit!("read {id}"),
            Event::ReadAt { id, index } => emit!("read {id} {index}"),
            Event::Execute { session, sequence, index } => {
                emit!("execute {session} {sequence} {index}")
            }
            Event::Violation { property, evidence } => {
                emit!("violation {}{}", property.replace(' ', "_"), Text(evidence))
            }
            Event::Source(text) => emit!("source{}", Text(text)),
            Event::Fields(text) => emit!("fields{}", Text(text)),
            Event::Cause(input) => emit!("cause {input}"),
        }
    }
}

pub(crate) fn emit_send(to: u64, data: &[u8], summary: Summary) {
    let none = Some(Position::default());
    let (kind, term, entry, ok) = match summary {
        Summary::PreVoteRequest { term, last } => ("prevote-request", term, Some(last), false),
        Summary::PreVoteResponse { term, granted } => ("prevote-response", term, none, granted),
        Summary::VoteRequest { term, last } => ("vote-request", term, Some(last), false),
        Summary::VoteResponse { term, granted } => ("vote-response", term, none, granted),
        Summary::AppendRequest { term, previous } => ("append-request", term, previous, false),
        Summary::AppendResponse { term, matched } => {
            let entry = Position { index: matched.unwrap_or(0), term: 0 };
            ("append-response", term, Some(entry), matched.is_some())
        }
        Summary::SnapshotRequest { term, last } => ("snapshot-request", term, Some(last), false),
        Summary::SnapshotResponse { term } => ("snapshot-response", term, none, false),
        Summary::TimeoutNow { term } => ("timeout-now", term, none, false),
        Summary::Other => return emit!("send {to} {}", Data(data)),
    };
    let index = or_unknown(entry.map(|entry| entry.index));
    let log_term = entry.unwrap_or_default().term;
    emit!("send {to} {} {kind} {term} {index} {log_term} {}", Data(data), u8::from(ok));
}

fn or_unknown(number: Option<u64>) -> i64 {
    number.map_or(-1, u64::cast_signed)
}

/// Formats the rest of a line, with its leading space.
pub(crate) struct Text<'a>(pub &'a str);

impl Display for Text<'_> {
    fn fmt(&self, f: &mut Formatter) -> fmt::Result {
        self.0.split_terminator('\n').try_for_each(|line| write!(f, " {line}"))
    }
}

pub(crate) struct Data<'a>(pub &'a [u8]);

impl Display for Data<'_> {
    fn fmt(&self, f: &mut Formatter) -> fmt::Result {
        match self.0 {
            [] => f.write_char('-'),
            data => Base64Display::new(data, &BASE64_STANDARD).fmt(f),
        }
    }
}

struct List<'a>(&'a [u64]);

impl Display for List<'_> {
    fn fmt(&self, f: &mut Formatter) -> fmt::Result {
        let [first, rest @ ..] = self.0 else { return f.write_char('-') };
        write!(f, "{first}")?;
        rest.iter().try_for_each(|node| write!(f, ",{node}"))
    }
}
