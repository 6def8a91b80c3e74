//! Sends messages as datagrams or on one stream for each peer. A snapshot has its own connection.

use std::collections::BTreeMap;

use raft::prelude::*;

use crate::{Node, report};

#[derive(Default)]
pub struct Connections {
    /// The peer of each connection, whose ID is its index.
    peers: Vec<u64>,
    /// The current stream to each peer.
    streams: BTreeMap<u64, u64>,
}

impl Connections {
    fn open(&mut self, peer: u64) -> u64 {
        self.peers.push(peer);
        self.peers.len() as u64 - 1
    }

    fn stream(&mut self, peer: u64) -> u64 {
        let id = self.streams.get(&peer).copied().unwrap_or_else(|| self.open(peer));
        self.streams.insert(peer, id);
        id
    }
}

impl Node {
    pub fn send(&mut self, messages: Vec<Message>) {
        for message in messages {
            if message.msg_type == MessageType::MsgSnapshot {
                let connection = self.connections.open(message.to);
                self.env.via(connection);
                report::send(&self.env, &message);
                self.env.close(connection);
            } else {
                if self.settings.streams {
                    self.env.via(self.connections.stream(message.to));
                }
                report::send(&self.env, &message);
            }
        }
    }

    pub fn on_closed(&mut self, connection: u64, is_complete: bool) {
        let peer = self.connections.peers[connection as usize];
        if self.connections.streams.get(&peer) == Some(&connection) {
            self.connections.streams.remove(&peer);
            self.raw.report_unreachable(peer);
        } else {
            let status = if is_complete { SnapshotStatus::Finish } else { SnapshotStatus::Failure };
            self.raw.report_snapshot(peer, status);
        }
    }
}
