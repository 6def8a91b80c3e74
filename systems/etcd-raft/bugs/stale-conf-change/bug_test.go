package etcdraftbugs

import (
	"slices"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

func TestStaleConfChange(t *testing.T) {
	t.Run("bug", func(t *testing.T) { staleConfChange(t, true) })
	t.Run("control", func(t *testing.T) { staleConfChange(t, false) })
}

// Node 2 learns that node 4 was demoted, and then gets a snapshot in which node 4 votes again.
func staleConfChange(t *testing.T, overlaps bool) {
	voters, one, two := []uint64{1, 2, 3, 4}, new(uint64(1)), new(uint64(2))
	storage := newStorage(voters...)
	n := raft.RestartNode(newConfig(2, storage))
	defer n.Stop()
	change := &pb.ConfChange{Type: new(pb.ConfChangeAddLearnerNode), NodeId: new(uint64(4))}
	kind, data, err := pb.MarshalConfChange(change)
	check(err)
	check(n.Step(t.Context(), &pb.Message{
		Type: new(pb.MsgApp), From: one, To: two, Term: one, LogTerm: one, Index: one, Commit: two,
		Entries: []*pb.Entry{{Type: &kind, Term: one, Index: two, Data: data}},
	}))
	later := &pb.SnapshotMetadata{Index: new(uint64(9)), Term: one, ConfState: &pb.ConfState{Voters: voters}}
	snapshot := &pb.Message{Type: new(pb.MsgSnap), From: one, To: two, Term: one, Snapshot: &pb.Snapshot{Metadata: later}}

	ready := <-n.Ready()
	if len(ready.CommittedEntries) != 1 {
		t.Fatal("SETUP FAILED: the change was not committed")
	}
	check(storage.Append(ready.Entries))
	if overlaps {
		check(n.Step(t.Context(), snapshot))
	}
	n.ApplyConfChange(change)
	n.Advance()
	// A leader repeats a snapshot until it is acknowledged. A node that already has it ignores it.
	check(n.Step(t.Context(), snapshot))
	check(storage.ApplySnapshot((<-n.Ready()).Snapshot))
	n.Advance()
	if got := n.Status().Config.Voters[0].Slice(); !slices.Equal(got, voters) {
		t.Fatalf("BUG: the voters are %v after a snapshot with %v", got, voters)
	}
}
