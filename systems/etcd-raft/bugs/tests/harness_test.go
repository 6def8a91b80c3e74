// The harness for the bug_test.go of each bug. Copy one of them here, and run: go test -v
// Each test named "bug" fails with v3.7.0 and prints "BUG:", and each control passes.
package etcdraftbugs

import (
	"io"
	"log"
	"slices"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// node is a register on a RawNode.
type node struct {
	*raft.RawNode
	storage *raft.MemoryStorage
	// synced is the hard state of the last Ready with MustSync, which survives a power loss.
	synced *pb.HardState

	value   string
	applied uint64
	reads   []raft.ReadState
	// served has the result of each read, taken once its read index was applied.
	served []string
}

func newStorage(voters ...uint64) *raft.MemoryStorage {
	storage, one := raft.NewMemoryStorage(), new(uint64(1))
	initial := &pb.SnapshotMetadata{Index: one, Term: one, ConfState: &pb.ConfState{Voters: voters}}
	check(storage.ApplySnapshot(&pb.Snapshot{Metadata: initial}))
	check(storage.SetHardState(&pb.HardState{Term: one, Commit: one}))
	return storage
}

func newConfig(id uint64, storage *raft.MemoryStorage) *raft.Config {
	return &raft.Config{
		ID: id, Storage: storage, ElectionTick: 10, HeartbeatTick: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		CheckQuorum: true, PreVote: true, ReadOnlyOption: raft.ReadOnlySafe,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
}

func start(id uint64, storage *raft.MemoryStorage, stepDownOnRemoval bool) *node {
	config := newConfig(id, storage)
	config.StepDownOnRemoval = stepDownOnRemoval
	raw, err := raft.NewRawNode(config)
	check(err)
	return &node{RawNode: raw, storage: storage, applied: 1}
}

// handleReady handles one Ready, and returns its messages.
func (n *node) handleReady() []*pb.Message {
	ready := n.Ready()
	check(n.storage.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		check(n.storage.SetHardState(ready.HardState))
	}
	if ready.MustSync {
		n.synced, _, _ = n.storage.InitialState()
	}
	for _, entry := range ready.CommittedEntries {
		n.applied = entry.GetIndex()
		if entry.GetType() == pb.EntryConfChange {
			change := new(pb.ConfChange)
			check(proto.Unmarshal(entry.Data, change))
			n.ApplyConfChange(change)
		} else if entry.GetType() == pb.EntryConfChangeV2 {
			change := new(pb.ConfChangeV2)
			check(proto.Unmarshal(entry.Data, change))
			n.ApplyConfChange(change)
		} else if len(entry.Data) > 0 {
			n.value = string(entry.Data)
		}
	}
	n.reads = append(n.reads, ready.ReadStates...)
	for ; len(n.reads) > 0 && n.reads[0].Index <= n.applied; n.reads = n.reads[1:] {
		n.served = append(n.served, n.value)
	}
	n.Advance(ready)
	return ready.Messages
}

// settle runs these nodes until they are idle. Messages to other nodes are lost.
func settle(nodes ...*node) {
	for busy := true; busy; {
		busy = false
		for _, from := range nodes {
			for ; from.HasReady(); busy = true {
				for _, message := range from.handleReady() {
					for _, to := range nodes {
						if to.BasicStatus().ID == message.GetTo() {
							// A node rejects the responses of a peer that it has removed.
							if err := to.Step(message); err != raft.ErrStepPeerNotFound {
								check(err)
							}
						}
					}
				}
			}
		}
	}
}

func write(t *testing.T, value string, nodes ...*node) {
	check(nodes[0].Propose([]byte(value)))
	settle(nodes...)
	if nodes[0].value != value {
		t.Fatalf("SETUP FAILED: the write of %q was not applied", value)
	}
}

// read returns the result of a read on the first node, or nothing if the read is not served.
func read(nodes ...*node) []string {
	nodes[0].served = nil
	nodes[0].ReadIndex([]byte("read"))
	settle(nodes...)
	return nodes[0].served
}

func expectNew(t *testing.T, served []string) {
	t.Helper()
	if slices.Equal(served, []string{"old"}) {
		t.Fatal(`BUG: a read returned "old" after the write of "new" had completed`)
	}
	if !slices.Equal(served, []string{"new"}) {
		t.Fatalf("SETUP FAILED: a read returned %q", served)
	}
}

func check(err error) {
	if err != nil {
		panic("SETUP FAILED: " + err.Error())
	}
}
