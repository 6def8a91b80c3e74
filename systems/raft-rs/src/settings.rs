//! The settings, which raft-rs.yaml describes.

use std::time::Duration;

use labrys::Env;
use raft::prelude::{ConfChangeTransition, Config};

pub const TICK: Duration = Duration::from_millis(20);
pub const ELECTION_TICKS: usize = 5;
const HEARTBEAT_TICKS: usize = 2;

pub fn config(env: &Env) -> Config {
    Config {
        id: env.id,
        election_tick: ELECTION_TICKS,
        heartbeat_tick: HEARTBEAT_TICKS,
        priority: env.setting("priority"),
        pre_vote: env.setting("pre-vote"),
        check_quorum: env.setting("check-quorum"),
        batch_append: env.setting("batch-append"),
        skip_bcast_commit: env.setting("skip-bcast-commit"),
        max_size_per_msg: env.setting("max-message-size"),
        max_inflight_msgs: env.setting("max-inflight"),
        max_committed_size_per_ready: env.setting("max-committed-size"),
        // The library rejects a limit below that of a message.
        max_uncommitted_size: u64::max(
            env.setting("max-uncommitted-size"),
            env.setting("max-message-size"),
        ),
        ..Config::default()
    }
}

/// How the adapter drives the library.
pub struct Settings {
    pub streams: bool,
    pub async_writes: bool,
    pub batch: Duration,
    pub apply_delay: Duration,
    pub snapshot_entries: u64,
    pub max_padding: u64,
    pub follower_reads: bool,
    pub retry_reads: bool,
    pub extra_calls: bool,
    /// `None` changes one node at a time, without joint consensus.
    pub transition: Option<ConfChangeTransition>,
    pub removed_leader: Duration,
    pub send_before_sync: bool,
}

impl Settings {
    pub fn new(env: &Env) -> Settings {
        let transitions = [
            ("single", None),
            ("auto", Some(ConfChangeTransition::Auto)),
            ("joint", Some(ConfChangeTransition::Explicit)),
            ("auto-leave", Some(ConfChangeTransition::Implicit)),
        ];
        Settings {
            streams: env.setting("streams"),
            async_writes: env.setting("async-writes"),
            batch: Duration::from_millis(env.setting("batch-ms")),
            apply_delay: Duration::from_millis(env.setting("apply-delay-ms")),
            snapshot_entries: env.setting("snapshot-entries"),
            max_padding: env.setting("max-padding"),
            follower_reads: env.setting("follower-reads"),
            extra_calls: env.setting("extra-calls"),
            retry_reads: env.setting("retry-reads"),
            transition: env.choice("conf-change", &transitions),
            removed_leader: Duration::from_millis(env.setting("removed-leader-ms")),
            send_before_sync: env.setting("send-before-sync"),
        }
    }
}
