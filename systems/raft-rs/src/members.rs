//! Membership changes.

use std::collections::BTreeSet;

use labrys::Event;
use protobuf::Message as _;
use raft::prelude::*;

use crate::{Node, Proposal, STEP_DOWN_TIMER, report};

impl Node {
    /// Takes one step towards a configuration. The reply waits for an entry behind that step, so a
    /// deposed leader cannot confirm an outdated configuration.
    pub fn change_members(&mut self, id: u64, goal: ConfState) {
        if self.settings.extra_calls && self.env.random(2) == 0 {
            // The library must refuse to nest joint configurations, or to leave a simple one.
            let invalid = self.difference(&goal).filter(|_| self.is_joint());
            let _ = self.raw.propose_conf_change(vec![], invalid.unwrap_or_default());
        }
        if let Some(change) = self.next_change(&goal).filter(|_| !self.config().auto_leave) {
            // If the change is dropped, the request fails and is repeated.
            let _ = self.raw.propose_conf_change(vec![], change);
        }
        self.propose(id, String::new(), Proposal::Members(goal));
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
        self.check_voters(entry.index, &change, &config);
        report::voters(&self.env, &self.raw.raft);
        self.raw.mut_store().applied.set_conf_state(config);
        self.observe(); // A smaller quorum may commit more entries.
        if self.settings.removed_leader.is_zero() {
            self.step_down_if_removed();
        } else {
            self.env.set_timer(STEP_DOWN_TIMER, self.settings.removed_leader);
        }
    }

    /// Recomputes the voters after a change. All nodes would agree on a wrong result.
    fn check_voters(&self, index: u64, change: &ConfChangeV2, result: &ConfState) {
        let sorted = |nodes: &[u64]| BTreeSet::from_iter(nodes.iter().copied());
        let mut voters = sorted(&self.config().voters);
        let outgoing = change.enter_joint().map(|_| voters.clone()).unwrap_or_default();
        for single in &change.changes {
            match single.change_type {
                ConfChangeType::AddNode => voters.insert(single.node_id),
                _ => voters.remove(&single.node_id),
            };
        }
        let (id, expected) = (self.env.id, [voters, outgoing]);
        let actual = [sorted(&result.voters), sorted(&result.voters_outgoing)];
        if actual != expected {
            let evidence = &format!(
                "n{id} counts the voters {actual:?}, but entry {index} gives {expected:?}"
            );
            self.env.report(Event::Violation { property: "Current Voters", evidence });
        }
    }

    pub fn step_down_if_removed(&mut self) {
        if self.is_leader() && !self.raw.raft.promotable() {
            let term = self.raw.raft.term;
            self.raw.raft.become_follower(term, raft::INVALID_ID);
            self.observe();
        }
    }

    fn config(&self) -> &ConfState {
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
