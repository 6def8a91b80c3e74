package main

import (
	"strings"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"labrys.invalid/labrys/labrys-go/labrystest"
)

// newLeader returns n1 just after its election in term 2, and the Ready with its term, its vote and entry 2.
func newLeader() (*node, raft.Ready, *labrystest.Recorder) {
	recorder := labrystest.NewRecorder(nil)
	n := &node{env: recorder.Env, storage: openStorage(recorder.Env, nil), reads: map[uint64]*read{7: {}}}
	snapshot, err := n.storage.MemoryStorage.Snapshot()
	check(err)
	n.reportSnapshot(snapshot)
	n.restore(snapshot)
	n.raw, err = raft.NewRawNode(&raft.Config{ID: 1, ElectionTick: 2, HeartbeatTick: 1, MaxInflightMsgs: 1, Storage: n.storage, Logger: newLogger(n.env)})
	check(err)
	n.contract = newContract(n.storage.hardState)
	n.watch()
	check(n.raw.Campaign())
	n.step(message(pb.MsgVoteResp, 2, 0))
	n.step(message(pb.MsgVoteResp, 3, 0))
	return n, n.raw.Ready(), recorder
}

func message(kind pb.MessageType, from, index uint64) Message {
	return held(&pb.Message{Type: set(kind), From: set(from), Term: set[uint64](2), Index: set(index)})
}

func readAt(index uint64, context []byte) []raft.ReadState {
	return []raft.ReadState{{Index: index, RequestCtx: context}}
}

func TestWrongValuesAreReported(t *testing.T) {
	for i, test := range []struct {
		property string
		corrupt  func(*node, *raft.Ready)
	}{
		{"", func(n *node, r *raft.Ready) { r.ReadStates = readAt(1, encodeID(7)) }},
		{"Hard_State", func(n *node, r *raft.Ready) { r.HardState.Vote = set[uint64](0) }},
		{"Soft_State", func(n *node, r *raft.Ready) { r.SoftState = nil }},
		{"Soft_State", func(n *node, r *raft.Ready) { *field[uint64](n.raw, "raft", "lead") = 2; n.observe() }},
		{"Must_Sync", func(n *node, r *raft.Ready) { r.MustSync = false }},
		{"Log_Handover", func(n *node, r *raft.Ready) { r.Entries = nil }},
		{"Log_Handover", func(n *node, r *raft.Ready) { r.Entries[0].Data = []byte{1} }},
		{"Log_Handover", func(n *node, r *raft.Ready) { r.Snapshot = n.snapshot() }},
		{"Log_Durability", func(n *node, r *raft.Ready) { n.checkUnsyncedMessages([]Message{message(pb.MsgAppResp, 1, 2)}) }},
		{"Vote_Durability", func(n *node, r *raft.Ready) { n.checkUnsyncedMessages([]Message{message(pb.MsgVoteResp, 1, 0)}) }},
		{"Committed_Entries", func(n *node, r *raft.Ready) { r.CommittedEntries = r.Entries }},
		{"Committed_Entries", func(n *node, r *raft.Ready) {
			n.state.Commit = 2
			n.checkCommitted([]Entry{held(&pb.Entry{Index: set[uint64](2)})}, nil)
		}},
		{"Committed_Entries", func(n *node, r *raft.Ready) {
			n.state.Commit, n.writeMode = 2, asyncWrites
			n.checkCommitted(r.Entries, nil)
		}},
		{"Read_Index", func(n *node, r *raft.Ready) { r.ReadStates = readAt(2, encodeID(7)) }},
		{"Read_Index", func(n *node, r *raft.Ready) { r.ReadStates = readAt(1, nil) }},
		{"Applied_Index", func(n *node, r *raft.Ready) { n.applied = 0; n.observe() }},
		{"Progress", func(n *node, r *raft.Ready) { n.tracker.Progress[2].Match = 1; n.observe() }},
		{"Current_Voters", func(n *node, r *raft.Ready) { n.tracker.AutoLeave = true; n.watch() }},
		{"Proposals", func(n *node, r *raft.Ready) { _ = n.checkProposal(pb.EntryNormal, nil, func() error { return nil }) }},
		{"Proposals", func(n *node, r *raft.Ready) {
			_ = n.checkProposal(pb.EntryNormal, []byte{1}, func() error { return n.raw.Propose(nil) })
		}},
		{"Proposals", func(n *node, r *raft.Ready) {
			_ = n.checkProposal(pb.EntryNormal, nil, func() error { check(n.raw.Propose(nil)); return raft.ErrProposalDropped })
		}},
	} {
		n, ready, recorder := newLeader()
		test.corrupt(n, &ready)
		n.checkReady(ready)
		_, first, _ := strings.Cut(recorder.Outputs(), "\nviolation ")
		if property, _, _ := strings.Cut(first, " "); property != test.property {
			t.Errorf("case %d: got %q, want %q", i, first, test.property)
		}
	}
}
