package etcdraftbugs

import (
	"slices"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

func TestTwoVoters(t *testing.T) {
	// Fails, but the library's README warns against removing one of two members.
	t.Run("documented", func(t *testing.T) { unannouncedRemoval(t, true, 1, 2) })
	t.Run("control with equal logs", func(t *testing.T) { unannouncedRemoval(t, false, 1, 2) })
	t.Run("control with three voters", func(t *testing.T) { unannouncedRemoval(t, true, 1, 2, 3) })
}

// The leader commits its removal and steps down. Its last messages are lost.
func unannouncedRemoval(t *testing.T, proposesMore bool, voters ...uint64) {
	var nodes []*node
	for _, id := range voters {
		nodes = append(nodes, start(id, newStorage(voters...), true))
	}
	old := nodes[0]
	check(old.Campaign())
	settle(nodes...)
	check(old.ProposeConfChange(&pb.ConfChange{Type: new(pb.ConfChangeRemoveNode), NodeId: new(uint64(1))}))
	for _, message := range old.handleReady() {
		check(nodes[message.GetTo()-1].Step(message))
	}
	if proposesMore {
		if err := old.Propose([]byte("x")); err != raft.ErrProposalDropped {
			check(err)
		}
	}
	for _, response := range nodes[1].handleReady() {
		check(old.Step(response))
	}
	settle(old)
	expectSuccessor(t, nodes)
}

func TestLeaveJoint(t *testing.T) {
	t.Run("bug with one voter left", func(t *testing.T) { unannouncedLeave(t, true, 3) })
	t.Run("bug with a majority replaced", func(t *testing.T) { unannouncedLeave(t, true, 3, 4, 5) })
	t.Run("control with equal logs", func(t *testing.T) { unannouncedLeave(t, false, 3, 4, 5) })
	t.Run("control with a minority replaced", func(t *testing.T) { unannouncedLeave(t, true, 2, 3, 4) })
}

// Node 1 changes the voters from 1, 2 and 3 to these. It commits the entry that leaves the joint
// configuration, and steps down. Its last messages reach only the removed nodes.
func unannouncedLeave(t *testing.T, proposesMore bool, voters ...uint64) {
	var nodes, removed []*node
	enter := &pb.ConfChangeV2{Transition: new(pb.ConfChangeTransitionJointExplicit)}
	for id := uint64(1); id <= slices.Max(voters); id++ {
		n, kind := start(id, newStorage(1, 2, 3), true), pb.ConfChangeAddNode
		nodes = append(nodes, n)
		if !slices.Contains(voters, id) {
			removed, kind = append(removed, n), pb.ConfChangeRemoveNode
		}
		enter.Changes = append(enter.Changes, &pb.ConfChangeSingle{Type: new(kind), NodeId: new(id)})
	}
	old := nodes[0]
	check(old.Campaign())
	settle(nodes...)
	check(old.ProposeConfChange(enter))
	settle(nodes...)
	check(old.ProposeConfChange(&pb.ConfChangeV2{}))
	for _, message := range old.handleReady() {
		check(nodes[message.GetTo()-1].Step(message))
	}
	if proposesMore {
		if err := old.Propose([]byte("x")); err != raft.ErrProposalDropped {
			check(err)
		}
	}
	for _, n := range nodes[1:] {
		for _, response := range n.handleReady() {
			check(old.Step(response))
		}
	}
	settle(removed...)
	if old.BasicStatus().RaftState == raft.StateLeader {
		t.Fatal("SETUP FAILED: the removed leader did not step down")
	}
	expectSuccessor(t, nodes)
}

func expectSuccessor(t *testing.T, nodes []*node) {
	for range 1000 {
		for _, n := range nodes {
			n.Tick()
			settle(nodes...)
			if n != nodes[0] && n.BasicStatus().RaftState == raft.StateLeader {
				return
			}
		}
	}
	t.Fatal("BUG: no successor after 100 election timeouts")
}
