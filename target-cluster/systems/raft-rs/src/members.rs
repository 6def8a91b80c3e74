//! Membership changes.

use std::collections::BTreeSet;

use protobuf::Message as _;
use raft::prelude::*;

use crate::{Node, Proposal, STEP_DOWN_TIMER, report};

impl Node {
    /// Takes one step towards a configuration. The reply waits for an entry behind that step, so a
    /// deposed leader cannot confirm an outdated configuration.
    pub fn change_members(&mut self, id: u64, goal: ConfState) {
        if let Some(change) = self.next_change(&goal).filter(|_| !self.config().auto_leave) {
            // If the change is dropped, the request fails and is repeated.
            let _ = self.raw.propose_conf_change(vec![], change);
        }
        self.propose(id, String::new(), Proposal::Members(goal));
    }

    /// Returns the next step towards a configuration, which adds nodes before it removes any.
    pub fn next_change(&self, goal: &ConfState) -> Option<ConfChangeV2> {
        let current = self.config();
        if !current.voters_outgoing.is_empty() {
            return Some(ConfChangeV2::default()); // Leaves the joint configuration.
        }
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
        report::voters(&self.env, &self.raw.raft);
        self.raw.mut_store().applied.set_conf_state(config);
        self.observe(); // A smaller quorum may commit more entries.
        if self.settings.removed_leader.is_zero() {
            self.step_down_if_removed();
        } else {
            self.env.set_timer(STEP_DOWN_TIMER, self.settings.removed_leader);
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
