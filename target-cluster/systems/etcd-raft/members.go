package main

import (
	"log"

	pb "go.etcd.io/raft/v3/raftpb"
)

// OnMembers takes one step towards the given voters. It replies when an entry behind that step is
// applied, so a deposed leader cannot confirm an outdated configuration.
func (n *node) OnMembers(id uint64, voters []uint64) {
	if !n.requireLeader(id) {
		return
	}
	switch change := n.nextChange(voters); {
	case get(n.config.AutoLeave):
		// The library takes the next step.
	case change != nil:
		// If the change is dropped, the request fails below and is repeated.
		_ = n.raw.ProposeConfChange(change)
	case !contains(voters, n.env.ID):
		// Like etcd, hand over the leadership instead of removing the leader.
		n.raw.TransferLeader(voters[n.env.Rand.Intn(len(voters))])
	}
	n.propose(id, "", func(string) {
		if n.nextChange(voters) == nil && n.isVoter(n.env.ID) == contains(voters, n.env.ID) {
			n.env.OK(id, "")
		} else {
			n.env.Fail(id, "the configuration change is not complete")
		}
	})
	n.process()
}

// nextChange returns the next step towards the given voters that does not remove this node, or nil.
func (n *node) nextChange(voters []uint64) pb.ConfChangeI {
	if len(n.config.VotersOutgoing) > 0 {
		return held(&pb.ConfChangeV2{}) // leaves the joint configuration
	}
	var changes []ConfChangeSingle
	for _, id := range voters {
		if !n.isVoter(id) {
			changes = append(changes, newChange(pb.ConfChangeAddNode, id))
		}
	}
	for _, id := range n.config.Voters {
		if !contains(voters, id) && id != n.env.ID {
			changes = append(changes, newChange(pb.ConfChangeRemoveNode, id))
		}
	}
	if len(changes) == 0 {
		return nil
	}
	switch mode := n.env.Settings["conf-change"]; mode {
	case "single":
		return asV1(changes[0])
	case "joint":
		return held(&pb.ConfChangeV2{Transition: set(pb.ConfChangeTransitionJointExplicit), Changes: changes})
	case "auto-leave":
		return held(&pb.ConfChangeV2{Transition: set(pb.ConfChangeTransitionJointImplicit), Changes: changes})
	default:
		log.Fatalf("the setting conf-change must be single, joint or auto-leave, not %q", mode)
		return nil
	}
}

func (n *node) applyConfChange(entry Entry) {
	var change pb.ConfChangeI
	if get(entry.Type) == pb.EntryConfChange {
		change = unmarshal[pb.ConfChange](entry.Data)
	} else {
		change = unmarshal[pb.ConfChangeV2](entry.Data)
	}
	n.config = held(n.raw.ApplyConfChange(change))
	n.env.ReportVoters(n.config.Voters, n.config.VotersOutgoing)
	n.reportState(n.state()) // A smaller quorum may commit more entries.
}

func (n *node) isVoter(id uint64) bool {
	return contains(n.config.Voters, id) || contains(n.config.VotersOutgoing, id)
}

func contains(ids []uint64, id uint64) bool {
	for _, other := range ids {
		if other == id {
			return true
		}
	}
	return false
}
