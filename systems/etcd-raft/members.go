package main

import (
	"fmt"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
)

// Without StepDownOnRemoval, a removed leader keeps leading. The adapter then makes it hand over.
const removedLeaderTicks = 10 * heartbeatTicks

// OnMembers takes one step towards a configuration. It replies when an entry behind that step is
// applied, so a deposed leader cannot confirm an outdated configuration.
func (n *node) OnMembers(id uint64, voters, learners []uint64) {
	if !n.isLeader() {
		n.env.Redirect(id, n.state.Lead)
		return
	}
	if n.extraCalls && n.env.Rand.Intn(2) == 0 {
		// The library must refuse to nest joint configurations, or to leave a simple one.
		invalid := n.difference(voters, learners)
		if invalid == nil || len(n.config.VotersOutgoing) == 0 {
			invalid = held(&pb.ConfChangeV2{})
		}
		n.proposeChange(invalid)
	}
	if change := n.nextChange(voters, learners); change != nil && !get(n.config.AutoLeave) {
		n.proposeChange(change)
	}
	n.propose(id, "", func(string) {
		if n.nextChange(voters, learners) == nil {
			n.env.OK(id, "")
		} else {
			n.env.Fail(id, "the configuration change is not complete")
		}
	})
	n.process()
}

func (n *node) proposeChange(change pb.ConfChangeI) {
	kind, data, err := pb.MarshalConfChange(change)
	check(err)
	// If the change is dropped, its request fails and is repeated.
	_ = n.checkProposal(kind, data, func() error { return n.raw.ProposeConfChange(change) })
}

// nextChange returns the next step towards a configuration, which adds voters first; or nil.
func (n *node) nextChange(voters, learners []uint64) pb.ConfChangeI {
	if len(n.config.VotersOutgoing) > 0 {
		return held(&pb.ConfChangeV2{}) // leaves the joint configuration
	}
	return n.difference(voters, learners)
}

func (n *node) difference(voters, learners []uint64) pb.ConfChangeI {
	var changes []ConfChangeSingle
	nodes := slices.Concat(voters, learners, n.config.Voters, n.config.Learners)
	slices.Sort(nodes)
	for _, id := range slices.Compact(nodes) {
		switch goal := membership(id, voters, learners); goal {
		case membership(id, n.config.Voters, n.config.Learners):
		case pb.ConfChangeAddNode:
			changes = slices.Insert(changes, 0, newChange(goal, id))
		default:
			changes = append(changes, newChange(goal, id))
		}
	}
	switch {
	case len(changes) == 0:
		return nil
	case n.confChange == "single":
		return asV1(changes[0])
	case n.confChange == "auto":
		return held(&pb.ConfChangeV2{Changes: changes})
	case n.confChange == "joint":
		return held(&pb.ConfChangeV2{Transition: set(pb.ConfChangeTransitionJointExplicit), Changes: changes})
	}
	return held(&pb.ConfChangeV2{Transition: set(pb.ConfChangeTransitionJointImplicit), Changes: changes})
}

// membership returns the change that gives a node its place in a configuration.
func membership(id uint64, voters, learners []uint64) pb.ConfChangeType {
	if slices.Contains(voters, id) {
		return pb.ConfChangeAddNode
	} else if slices.Contains(learners, id) {
		return pb.ConfChangeAddLearnerNode
	}
	return pb.ConfChangeRemoveNode
}

func isConfChange(entry Entry) bool { return get(entry.Type) != pb.EntryNormal }

func (n *node) applyConfChange(entry Entry) {
	var change pb.ConfChangeI
	if get(entry.Type) == pb.EntryConfChange {
		change = unmarshal[pb.ConfChange](entry.Data)
	} else {
		change = unmarshal[pb.ConfChangeV2](entry.Data)
	}
	expected, source := configAfter(n.config, change), fmt.Sprint("entry ", get(entry.Index))
	n.config = held(n.raw.ApplyConfChange(change))
	n.reportVoters()
	n.checkConfig(n.usedConfig(), expected, source)
	n.checkConfig(n.config, expected, source)
	n.observe() // A smaller quorum may commit more entries.
}

// checkConfig checks that a configuration of the library is the one that its source gives.
func (n *node) checkConfig(actual, expected ConfState, source string) {
	if actual, expected := describeConfig(actual), describeConfig(expected); actual != expected {
		n.violate("Current Voters", "counts the voters %s, but %s gives %s", actual, source, expected)
	}
}

func describeConfig(config ConfState) string {
	list := func(label string, nodes []uint64) string {
		if len(nodes) == 0 {
			return ""
		}
		return fmt.Sprint(label, slices.Sorted(slices.Values(nodes)))
	}
	text := fmt.Sprint(slices.Sorted(slices.Values(config.Voters))) + list(" jointly with ", config.VotersOutgoing) +
		list(" and the learners ", config.Learners) + list(" and the next learners ", config.LearnersNext)
	if get(config.AutoLeave) {
		text += " (auto-leave)"
	}
	return text
}

// configAfter recomputes the result of a change. All nodes would agree on a wrong result.
func configAfter(before ConfState, anyChange pb.ConfChangeI) ConfState {
	change := anyChange.AsV2()
	after := held(&pb.ConfState{Voters: slices.Clone(before.Voters), Learners: slices.Concat(before.Learners, before.LearnersNext)})
	if transition := get(change.Transition); transition != pb.ConfChangeTransitionAuto || len(change.Changes) > 1 {
		after.VotersOutgoing, after.AutoLeave = before.Voters, set(transition != pb.ConfChangeTransitionJointExplicit)
	}
	for _, single := range change.Changes {
		id := subject(single)
		for _, nodes := range []*[]uint64{&after.Voters, &after.Learners, &after.LearnersNext} {
			*nodes = slices.DeleteFunc(*nodes, func(node uint64) bool { return node == id })
		}
		switch kind := get(single.Type); {
		case kind == pb.ConfChangeAddNode:
			after.Voters = append(after.Voters, id)
		case kind == pb.ConfChangeAddLearnerNode && slices.Contains(after.VotersOutgoing, id):
			after.LearnersNext = append(after.LearnersNext, id)
		case kind == pb.ConfChangeAddLearnerNode:
			after.Learners = append(after.Learners, id)
		}
	}
	return after
}

func (n *node) handOverIfRemoved() {
	if !n.isLeader() || n.isVoter(n.env.ID) || boolSetting(n.env, "step-down-on-removal") {
		n.ticksSinceRemoval = 0
	} else if n.ticksSinceRemoval++; n.ticksSinceRemoval >= removedLeaderTicks {
		n.raw.TransferLeader(n.config.Voters[n.env.Rand.Intn(len(n.config.Voters))])
	}
}

func (n *node) isVoter(id uint64) bool {
	return slices.Contains(n.config.Voters, id) || slices.Contains(n.config.VotersOutgoing, id)
}
