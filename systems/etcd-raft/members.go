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
		_ = n.raw.ProposeConfChange(invalid)
	}
	if change := n.nextChange(voters, learners); change != nil && !get(n.config.AutoLeave) {
		// If the change is dropped, the request fails below and is repeated.
		_ = n.raw.ProposeConfChange(change)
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
	expected := votersAfter(n.config.Voters, change)
	n.config = held(n.raw.ApplyConfChange(change))
	n.checkVoters(expected[0], expected[1], fmt.Sprint("entry ", get(entry.Index)))
	n.observe() // A smaller quorum may commit more entries.
}

// checkVoters reports the library's voters, which must be those that their source gives.
func (n *node) checkVoters(voters, outgoing []uint64, source string) {
	n.reportVoters()
	used := n.raw.Status().Config.Voters
	if !slices.Equal(used[0].Slice(), voters) || !slices.Equal(used[1].Slice(), outgoing) {
		n.env.ReportViolation("Current Voters", fmt.Sprintf("n%d counts the voters %s, but %s gives %s",
			n.env.ID, describeVoters(used[0].Slice(), used[1].Slice()), source, describeVoters(voters, outgoing)))
	}
}

func describeVoters(voters, outgoing []uint64) string {
	if len(outgoing) == 0 {
		return fmt.Sprint(voters)
	}
	return fmt.Sprint(voters, " jointly with ", outgoing)
}

// votersAfter recomputes the new and the outgoing voters. All nodes would agree on a wrong result.
func votersAfter(before []uint64, change pb.ConfChangeI) [][]uint64 {
	voters := slices.Clone(before)
	for _, single := range change.AsV2().Changes {
		voters = slices.DeleteFunc(voters, func(id uint64) bool { return id == subject(single) })
		if get(single.Type) == pb.ConfChangeAddNode {
			voters = append(voters, subject(single))
		}
	}
	slices.Sort(voters)
	if _, isJoint := change.AsV2().EnterJoint(); isJoint {
		return [][]uint64{voters, before}
	}
	return [][]uint64{voters, nil}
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
