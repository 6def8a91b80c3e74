use raft::storage::MemStorage;

use super::*;

/// Node 1 just after its election in term 1, with the `Ready` that holds its first entry.
struct Leader {
    raft: Raft<MemStorage>,
    ready: Ready,
    contract: Contract,
}

impl Leader {
    fn new() -> Leader {
        let storage = MemStorage::new_with_conf_state((vec![1, 2, 3], vec![]));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let mut raw = RawNode::new(&Config::new(1), storage, &logger).unwrap();
        raw.raft.become_candidate();
        raw.raft.become_leader();
        let mut contract = Contract::new(&raw.raft);
        contract.durable.index = 0;
        Leader { ready: raw.ready(), raft: raw.raft, contract }
    }

    fn check(&mut self) -> Checked {
        self.contract.check_ready(&self.raft, &self.ready)?;
        self.contract.check_status(&self.raft, 0)
    }

    fn after(&mut self, corrupt: fn(&mut Raft<MemStorage>)) -> Checked {
        corrupt(&mut self.raft);
        self.check()
    }

    fn send(&self, msg_type: MessageType, term: u64) -> Checked {
        self.contract.check_unsynced_message(&Message {
            msg_type,
            term,
            index: 1,
            ..Message::default()
        })
    }

    fn read(&self, index: u64, context_size: usize) -> Checked {
        let read = ReadState { index, request_ctx: vec![0; context_size] };
        self.contract.check_read(&self.raft, &read)
    }
}

#[test]
fn reports_wrong_values() {
    type Case = (&'static str, fn(&mut Leader) -> Checked);
    let cases: &[Case] = &[
        ("", |n| n.check().and(n.read(0, 8)).and(n.send(MessageType::MsgAppend, 1))),
        ("Hard State", |n| n.after(|raft| raft.vote = 2)),
        ("Soft State", |n| n.after(|raft| raft.state = StateRole::Follower)),
        ("Soft State", |n| {
            n.raft.leader_id = 2;
            n.contract.check_status(&n.raft, 0)
        }),
        ("Log Handover", |n| n.after(|raft| raft.raft_log.unstable.entries[0].term = 2)),
        ("Log Handover", |n| {
            n.after(|raft| raft.raft_log.unstable.snapshot = Some(Snapshot::default()))
        }),
        ("Must Sync", |n| {
            n.ready.take_entries();
            n.after(|raft| raft.raft_log.unstable.entries.clear())
        }),
        ("Applied Index", |n| n.after(|raft| raft.raft_log.applied = 1)),
        ("Persisted Index", |n| n.after(|raft| raft.raft_log.persisted = 1)),
        ("Progress", |n| n.after(|raft| raft.mut_prs().get_mut(2).unwrap().matched = 1)),
        ("Monotone Term", |n| n.send(MessageType::MsgAppend, 2)),
        ("Log Durability", |n| n.send(MessageType::MsgAppendResponse, 1)),
        ("Vote Durability", |n| n.send(MessageType::MsgRequestVoteResponse, 1)),
        ("Committed Entries", |n| n.contract.check_committed(&n.raft, n.ready.entries())),
        ("Read Index", |n| n.read(1, 8)),
        ("Read Index", |n| n.read(0, 7)),
        ("Proposals", |n| check_proposal(&n.raft, 0, None)),
        ("Proposals", |n| {
            check_proposal(&n.raft, 0, Some(&Entry { data: "x".into(), ..Entry::default() }))
        }),
        ("Current Voters", |_| {
            let config = ConfState::from((vec![1], vec![]));
            crate::members::check_config(
                &config,
                &ConfState { auto_leave: true, ..config.clone() },
                "a test",
            )
        }),
    ];
    for (number, (property, case)) in cases.iter().enumerate() {
        let checked = case(&mut Leader::new());
        assert_eq!(
            checked.as_ref().err().map_or("", |error| error.0),
            *property,
            "case {number}: {checked:?}"
        );
    }
}
