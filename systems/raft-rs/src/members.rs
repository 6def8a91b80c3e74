//! Membership changes.

use std::collections::BTreeSet;

use protobuf::Message as _;
use raft::prelude::*;

use crate::contract::Checked;
use crate::{Node, Proposal, STEP_DOWN_TIMER, report};

impl Node {
    /// Takes one step towards a configuration. The reply waits for an entry behind that step, so a
    /// deposed leader cannot confirm an outdated configuration.
    pub fn change_members(&mut self, id: u64, goal: ConfState) {
        if self.settings.extra_calls && self.env.random(2) == 0 {
            // The library must refuse to nest joint configurations, or to leave a simple one.
            let invalid = self.difference(&goal).filter(|_| self.is_joint());
            self.propose_change(invalid.unwrap_or_default());
        }
        if let Some(change) = self.next_change(&goal).filter(|_| !self.config().auto_leave) {
            self.propose_change(change);
        }
        self.propose(id, String::new(), Proposal::Members(goal));
    }

    fn propose_change(&mut self, change: ConfChangeV2) {
        let data = change.write_to_bytes().unwrap().into();
        let entry = Entry { entry_type: EntryType::EntryConfChangeV2, data, ..Entry::default() };
        // If the change is dropped, its request fails and is repeated.
        let _ = self.check_proposal(&entry, |raw| raw.propose_conf_change(vec![], change));
    }

    /// Returns the next step towards a configuration, which adds nodes before it removes any.
    pub fn next_change(&self, goal: &ConfState) -> Option<ConfChangeV2> {
        // An empty change leaves the joint configuration.
        if self.is_joint() { Some(ConfChangeV2::default()) } else { self.difference(goal) }
    }

    fn is_joint(&self) -> bool {
        !self.config().voters_outgoing.is_empty()
    }

    fn difference(&self, goal: &ConfState) -> Option<ConfChangeV2> {
        let current = self.config();
        let lists = [&current.voters, &current.learners, &goal.voters, &goal.learners];
        let nodes = BTreeSet::from_iter(lists.into_iter().flatten().copied());
        let mut changes: Vec<_> = nodes
            .into_iter()
            .filter(|id| membership(current, *id) != membership(goal, *id))
            .map(|id| ConfChangeSingle {
                node_id: id,
                change_type: membership(goal, id),
                ..Default::default()
            })
            .collect();
        changes.sort_by_key(|change| change.change_type != ConfChangeType::AddNode);
        if self.settings.transition.is_none() {
            changes.truncate(1);
        }
        let transition = self.settings.transition.unwrap_or_default();
        Some(ConfChangeV2 { transition, changes: changes.into(), ..Default::default() })
            .filter(|change| !change.changes.is_empty())
    }

    pub fn apply_conf_change(&mut self, entry: &Entry) {
        let change = ConfChangeV2::parse_from_bytes(&entry.data).unwrap();
        let config = match self.raw.apply_conf_change(&change) {
            Ok(config) => config,
            Err(error) => return self.env.crash(&format!("apply_conf_change failed: {error}")),
        };
        let (expected, source) =
            (config_after(self.config(), &change), format!("entry {}", entry.index));
        self.report(check_config(&config, &expected, &source));
        self.check_used_config(&expected, &source);
        report::voters(&self.env, &self.raw.raft);
        self.raw.mut_store().applied.set_conf_state(config);
        self.observe(); // A smaller quorum may commit more entries.
        if self.settings.removed_leader.is_zero() {
            self.step_down_if_removed();
        } else {
            self.env.set_timer(STEP_DOWN_TIMER, self.settings.removed_leader);
        }
    }

    pub fn check_used_config(&self, expected: &ConfState, source: &str) {
        self.report(check_config(&self.raw.raft.prs().conf().to_conf_state(), expected, source));
    }

    pub fn step_down_if_removed(&mut self) {
        if self.is_leader() && !self.raw.raft.promotable() {
            let term = self.raw.raft.term;
            self.raw.raft.become_follower(term, raft::INVALID_ID);
            self.observe();
        }
    }

    pub fn config(&self) -> &ConfState {
        self.raw.store().applied.get_conf_state()
    }
}

/// Returns the change that gives a node its place in `config`.
fn membership(config: &ConfState, id: u64) -> ConfChangeType {
    if config.voters.contains(&id) {
        ConfChangeType::AddNode
    } else if config.learners.contains(&id) {
        ConfChangeType::AddLearnerNode
    } else {
        ConfChangeType::RemoveNode
    }
}

/// Recomputes the result of a change. All nodes would agree on a wrong result.
fn config_after(before: &ConfState, change: &ConfChangeV2) -> ConfState {
    let learners = [&before.learners[..], &before.learners_next].concat();
    let mut after = ConfState::from((before.voters.clone(), learners));
    if change.transition != ConfChangeTransition::Auto || change.changes.len() > 1 {
        after.voters_outgoing = before.voters.clone();
        after.auto_leave = change.transition != ConfChangeTransition::Explicit;
    }
    for &ConfChangeSingle { node_id: id, change_type, .. } in &change.changes {
        for nodes in [&mut after.voters, &mut after.learners, &mut after.learners_next] {
            nodes.retain(|node| *node != id);
        }
        match change_type {
            ConfChangeType::AddNode => after.voters.push(id),
            ConfChangeType::RemoveNode => {}
            _ if after.voters_outgoing.contains(&id) => after.learners_next.push(id),
            _ => after.learners.push(id),
        }
    }
    after
}

/// Checks that a configuration of the library is the one that its source gives.
pub fn check_config(actual: &ConfState, expected: &ConfState, source: &str) -> Checked {
    let [actual, expected] = [actual.clone(), expected.clone()].map(|mut c| {
        for nodes in [&mut c.voters, &mut c.voters_outgoing, &mut c.learners, &mut c.learners_next]
        {
            nodes.sort();
        }
        c
    });
    if actual == expected {
        return Ok(());
    }
    Err(("Current Voters", format!("uses {{{actual:?}}}, but {source} gives {{{expected:?}}}")))
}
