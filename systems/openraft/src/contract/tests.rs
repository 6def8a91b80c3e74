use openraft::vote::RaftLeaderId;

use super::*;
use crate::Command;

fn vote(term: u64) -> Vote {
    Vote::new(term, 1)
}

fn log_id(term: u64, index: u64) -> LogId {
    LogId::new(vote(term).leader_id.to_committed(), index)
}

fn entry(term: u64, index: u64, request: u64) -> Entry {
    let payload = EntryPayload::Normal(Command { request, text: String::new() });
    Entry { log_id: log_id(term, index), payload }
}

/// Has the entries 0 to 4 of term 2, each with the request of that number. It has committed up to
/// entry 3, applied up to 2, synced a snapshot at 1, and purged 0.
fn sample() -> Contract {
    let mut contract = Contract::default();
    contract.recover(Some(vote(2)), Some(log_id(2, 3)), Some(log_id(2, 0)));
    contract.snapshot(Some(log_id(2, 1)));
    contract.persist(Some(log_id(2, 1)));
    (1..=4).for_each(|index| contract.append(&entry(2, index, index)).unwrap());
    contract.apply(entry(2, 2, 2), "2").unwrap();
    contract
}

fn respond(contract: &Contract, index: u64, data: u64, is_requested: bool) -> Checked {
    let response = Response { log_id: log_id(2, index), data: data.to_string(), membership: None };
    contract.respond(&response, |_| is_requested)
}

fn show(contract: &Contract, change: impl FnOnce(&mut Metrics)) -> Checked {
    let mut metrics = Metrics::new_initial(1);
    change(&mut metrics);
    contract.metrics(&metrics)
}

#[test]
fn checks_reject_only_wrong_values() {
    type Check = fn(&mut Contract, u64) -> Checked;
    // A name, a correct value, a wrong value, and the check that receives them.
    let cases: &[(&str, u64, u64, Check)] = &[
        ("saved vote", 3, 1, |c, x| c.save_vote(vote(x))),
        ("accepted vote", 2, 3, |c, x| c.save_vote(vote(3)).and(c.accept(vote(x)))),
        ("purged index", 1, 2, |c, x| c.purge(log_id(2, x), false)),
        ("purged term", 2, 1, |c, x| c.purge(log_id(x, 1), false)),
        ("purge order", 1, 0, |c, x| c.purge(log_id(2, 1), true).and(c.purge(log_id(2, x), true))),
        ("committed index", 4, 2, |c, x| c.commit(Some(log_id(2, x)))),
        ("committed term", 2, 3, |c, x| c.commit(Some(log_id(x, 4)))),
        ("applied index", 3, 4, |c, x| c.apply(entry(2, x, x), "")),
        ("applied term", 2, 1, |c, x| c.apply(entry(x, 3, 3), "")),
        ("snapshot", 1, 2, |_, x| check_snapshot(x, 1)),
        ("response index", 2, 3, |c, x| respond(c, x, 2, true)),
        ("response data", 2, 3, |c, x| respond(c, 2, x, true)),
        ("response request", 1, 0, |c, x| respond(c, 2, 2, x == 1)),
        ("late refusal", 5, 4, |c, x| c.refuse(x)),
        ("early refusal", 6, 5, |c, x| c.refuse(x).and(c.append(&entry(2, 5, 5)))),
        ("low read", 3, 2, |c, x| c.read(c.read_floor(), Some(log_id(2, x)), true)),
        ("unapplied read", 2, 3, |c, x| c.read((0, 0), Some(log_id(2, x)), false)),
        ("early relaxed read", 2, 3, |c, x| c.read((0, 0), Some(log_id(x, 4)), true)),
        ("read term", 2, 1, |c, x| c.read(c.read_floor(), Some(log_id(x, 3)), true)),
        ("shown vote", 2, 3, |c, x| show(c, |m| m.vote = vote(x))),
        ("shown index", 2, 3, |c, x| show(c, |m| m.last_applied = Some(log_id(2, x)))),
        ("shown term", 2, 1, |c, x| show(c, |m| m.last_applied = Some(log_id(x, 2)))),
        ("shown snapshot", 1, 2, |c, x| show(c, |m| m.snapshot = Some(log_id(2, x)))),
        ("shown purge", 0, 1, |c, x| show(c, |m| m.purged = Some(log_id(2, x)))),
    ];
    for (name, correct, wrong, check) in cases {
        assert_eq!(check(&mut sample(), *correct), Ok(()), "{name}");
        assert!(check(&mut sample(), *wrong).is_err(), "{name}");
    }
}
