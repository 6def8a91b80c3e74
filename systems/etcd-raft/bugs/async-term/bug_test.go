package etcdraftbugs

import (
	"slices"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// asyncNode uses AsyncStorageWrites. Its storage holds only what is durable.
type asyncNode struct {
	*raft.RawNode
	storage   *raft.MemoryStorage
	diskHangs bool
	applied   []string
}

type asyncCluster struct {
	nodes   map[uint64]*asyncNode
	preVote bool
	// holds selects the messages that go to held instead of their target.
	holds func(*pb.Message) bool
	held  []*pb.Message
}

func newAsyncCluster(preVote bool) *asyncCluster {
	c := &asyncCluster{nodes: map[uint64]*asyncNode{}, preVote: preVote}
	for id := uint64(1); id <= 3; id++ {
		c.start(id, newStorage(1, 2, 3))
	}
	return c
}

func (c *asyncCluster) start(id uint64, storage *raft.MemoryStorage) {
	config := newConfig(id, storage)
	config.AsyncStorageWrites = true
	config.PreVote = c.preVote
	raw, err := raft.NewRawNode(config)
	check(err)
	c.nodes[id] = &asyncNode{RawNode: raw, storage: storage}
}

func (c *asyncCluster) route(from *asyncNode, m *pb.Message) {
	switch {
	case m.GetTo() == raft.LocalAppendThread:
		if from.diskHangs {
			return
		}
		check(from.storage.Append(m.Entries))
		if state := (&pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}); !raft.IsEmptyHardState(state) {
			check(from.storage.SetHardState(state))
		}
	case m.GetTo() == raft.LocalApplyThread:
		for _, entry := range m.Entries {
			if len(entry.Data) > 0 {
				from.applied = append(from.applied, string(entry.Data))
			}
		}
	case c.holds != nil && c.holds(m):
		c.held = append(c.held, m)
	default:
		check(c.nodes[m.GetTo()].Step(m))
	}
	for _, response := range m.Responses {
		c.route(from, response)
	}
}

func (c *asyncCluster) settle() {
	for busy := true; busy; {
		busy = false
		for id := uint64(1); id <= 3; id++ {
			for n := c.nodes[id]; n.HasReady(); busy = true {
				for _, message := range n.Ready().Messages {
					c.route(n, message)
				}
			}
		}
	}
}

func (c *asyncCluster) campaign(id uint64) {
	for _, n := range c.nodes {
		check(n.ForgetLeader()) // Stands in for an election timeout, whose length is random.
	}
	check(c.nodes[id].Campaign())
	c.settle()
}

func (c *asyncCluster) proposeIfLeader(id uint64, value string) {
	if n := c.nodes[id]; n.BasicStatus().RaftState == raft.StateLeader {
		check(n.Propose([]byte(value)))
		c.settle()
	}
}

func TestAsyncTermLedTwice(t *testing.T) {
	t.Run("bug", func(t *testing.T) { termLedTwice(t, true) })
	t.Run("control", func(t *testing.T) { termLedTwice(t, false) })
}

// Node 1 is elected, replicates only to node 2, loses power, and is elected again by node 3.
func termLedTwice(t *testing.T, diskHangs bool) {
	c := newAsyncCluster(true)
	c.nodes[1].diskHangs = diskHangs
	c.holds = func(m *pb.Message) bool { return m.GetType() == pb.MsgApp && m.GetTo() == 3 }
	c.campaign(1)
	c.proposeIfLeader(1, "x")

	c.start(1, c.nodes[1].storage)
	c.holds = func(m *pb.Message) bool { return m.GetType() == pb.MsgPreVote && m.GetTo() == 2 }
	c.campaign(1)
	c.proposeIfLeader(1, "y")
	first, second := c.nodes[1].applied, c.nodes[2].applied
	if !slices.Contains(first, "y") {
		t.Fatalf("SETUP FAILED: node 1 applied %q", first)
	}
	if !slices.Equal(first, second) {
		t.Fatalf("BUG: node 1 applied %q, and node 2 %q", first, second)
	}
}

func TestAsyncLateVote(t *testing.T) {
	t.Run("bug", func(t *testing.T) { lateVote(t, true) })
	t.Run("control", func(t *testing.T) { lateVote(t, false) })
}

// Node 1 asks for votes with a committed entry that it then loses. They arrive after its restart.
func lateVote(t *testing.T, diskHangs bool) {
	c := newAsyncCluster(false)
	c.campaign(2)
	c.nodes[1].diskHangs = diskHangs
	c.proposeIfLeader(2, "x")
	if len(c.nodes[2].applied) == 0 {
		t.Fatal("SETUP FAILED: the first write was not applied")
	}
	written := c.nodes[2].BasicStatus().Applied
	c.holds = func(m *pb.Message) bool { return m.GetType() == pb.MsgVoteResp && m.GetFrom() != 1 }
	c.campaign(1)

	c.start(1, c.nodes[1].storage)
	c.campaign(1)
	c.holds = nil
	for _, vote := range c.held {
		check(c.nodes[1].Step(vote))
	}
	c.settle()
	if n := c.nodes[1]; n.BasicStatus().Applied >= written && !slices.Contains(n.applied, "x") {
		t.Fatalf(`BUG: node 1 (%v) applied another entry in place of the completed write of "x"`, n.BasicStatus().RaftState)
	}
}
