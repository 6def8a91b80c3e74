package etcdraftbugs

import (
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

	for range 1000 {
		for _, n := range nodes {
			n.Tick()
			settle(nodes...)
			if n != old && n.BasicStatus().RaftState == raft.StateLeader {
				return
			}
		}
	}
	t.Fatal("no successor after 100 election timeouts")
}
