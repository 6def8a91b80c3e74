package etcdraftbugs

import (
	"slices"
	"testing"

	pb "go.etcd.io/raft/v3/raftpb"
)

func TestRemovedLeader(t *testing.T) {
	t.Run("bug", func(t *testing.T) { removedLeader(t, false, 1, 2) })
	t.Run("control with StepDownOnRemoval", func(t *testing.T) { removedLeader(t, true, 1, 2) })
	t.Run("control with three voters", func(t *testing.T) { removedLeader(t, false, 1, 2, 3) })
}

// The leader removes itself and is cut off. The others elect a leader and complete a write.
func removedLeader(t *testing.T, stepDown bool, voters ...uint64) {
	var nodes []*node
	for _, id := range voters {
		nodes = append(nodes, start(id, newStorage(voters...), stepDown))
	}
	old, others := nodes[0], nodes[1:]
	check(old.Campaign())
	settle(nodes...)
	write(t, "old", nodes...)
	check(old.ProposeConfChange(&pb.ConfChange{Type: new(pb.ConfChangeRemoveNode), NodeId: new(uint64(1))}))
	settle(nodes...)

	for _, n := range others {
		check(n.ForgetLeader()) // Stands in for an election timeout, whose length is random.
	}
	check(others[0].Campaign())
	settle(others...)
	write(t, "new", others...)
	if served := read(others...); !slices.Equal(served, []string{"new"}) {
		t.Fatalf("SETUP FAILED: a read on the new leader returned %q", served)
	}

	// Less than an election timeout has passed for the old leader, so CheckQuorum has not run.
	// It is correct not to serve this read.
	if served := read(old); len(served) > 0 {
		expectNew(t, served)
	}
}
