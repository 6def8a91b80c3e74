//! Reports the events from which Labrys checks invariants.

use std::fs::File;
use std::hash::{DefaultHasher, Hasher};
use std::io::{self, Write};
use std::sync::OnceLock;

use crate::proto::raftpb::{RequestVoteArgs, RequestVoteReply};

static FILE: OnceLock<File> = OnceLock::new();

pub fn open(path: &str) -> io::Result<()> {
    let file = File::options().create(true).append(true).open(path)?;
    FILE.get_or_init(|| file).write_all(b"\nlabrys 1 apply votes\ndone\n")
}

pub fn report(event: &str) {
    let mut file = FILE.get().expect("the event file is open");
    file.write_all(format!("{event}\ndone\n").as_bytes()).expect("the event file is writable");
}

pub fn report_apply(index: u64, data: &[u8]) {
    let mut hasher = DefaultHasher::new();
    hasher.write(data);
    report(&format!("apply {index} {}", hasher.finish() >> 1));
}

pub fn report_vote(caller: usize, method: &str, request: &[u8], reply: &[u8]) {
    if method == "raft.request_vote" {
        if let Some(term) = granted_term(request, reply) {
            report(&format!("send {} - vote-response {term} 0 0 1", caller + 1));
        }
    }
}

/// Returns the term in which `reply` grants a vote, or `None` if the vote is denied or cannot be
/// decoded. Each solution defines its own messages, so the fields are read from their `Debug` output.
fn granted_term(request: &[u8], reply: &[u8]) -> Option<u64> {
    let request = format!("{:?}", labcodec::decode::<RequestVoteArgs>(request).ok()?);
    let reply = format!("{:?}", labcodec::decode::<RequestVoteReply>(reply).ok()?);
    let term = |text: &str| text.split_once(" term: ")?.1.split([',', ' ']).next()?.parse().ok();
    let is_granted =
        ["granted: true", "grant: true", " vote: true"].iter().any(|field| reply.contains(field));
    // A field beyond the four of Figure 2 may mark a pre-vote.
    let is_binding = request.matches(':').count() <= 4 && term(&request) == term(&reply);
    term(&request).filter(|_| is_granted && is_binding)
}
