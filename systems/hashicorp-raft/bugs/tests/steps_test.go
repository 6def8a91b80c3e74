package hashicorpraftbugs

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

func bugAndControl(t *testing.T, control string, scenario func(t *testing.T, isBug bool)) {
	t.Run("bug", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) { scenario(t, true) })
	})
	t.Run("control "+control, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) { scenario(t, false) })
	})
}

// separate cuts all links between these nodes and the others.
func separate(ids ...string) func(from, to string, _ any) bool {
	return func(from, to string, _ any) bool { return slices.Contains(ids, from) != slices.Contains(ids, to) }
}

func isHeartbeat(r *raft.AppendEntriesRequest) bool {
	return r.PrevLogEntry == 0 && len(r.Entries) == 0
}

// handOver makes b the leader while a, which is cut off from b and c, still holds its lease.
func handOver(c *cluster) {
	c.check(c.nodes["a"].VerifyLeader().Error())
	c.set(hooks{isCut: separate("a", "d")})
	// TimeoutNow is the one call that the hooks do not cut: the partition starts just after it.
	c.nodes["a"].LeadershipTransferToServer("b", "b")
	c.write(c.leader("b"), "new")
}

func expectNoStaleRead(t *testing.T, n *node) {
	t.Helper()
	if n.State() != raft.Leader || n.has("new") {
		t.Fatal("SETUP FAILED: the old leader has already stepped down")
	}
	switch err := n.VerifyLeader().Error(); {
	case err == nil:
		t.Errorf(`BUG: VerifyLeader succeeded on %s, which has applied only %q after "new" was written`, n.id, n.history())
	case !errors.Is(err, raft.ErrLeadershipLost) && !errors.Is(err, raft.ErrNotLeader):
		t.Fatal("SETUP FAILED: VerifyLeader returned", err)
	}
}

func (c *cluster) expectLeadershipLost(change raft.Future) {
	if err := change.Error(); !errors.Is(err, raft.ErrLeadershipLost) {
		c.t.Fatal("SETUP FAILED: a change without a quorum returned", err)
	}
	time.Sleep(time.Minute) // A former leader still sends the request that was backing off.
}

// expectRecovery restores all links, and waits for a write on any node to succeed.
func (c *cluster) expectRecovery() {
	c.set(hooks{candidate: anyNode})
	for range 100 {
		time.Sleep(raft.DefaultConfig().ElectionTimeout)
		for _, n := range c.nodes {
			if n.State() == raft.Leader {
				c.write(n, "new")
				return
			}
		}
	}
	c.t.Error("BUG: no leader after 100 election timeouts")
}

func headerOf(id string) raft.RPCHeader {
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(id), Addr: []byte(id)}
}

// hold blocks until the channel is closed or the test ends.
func (c *cluster) hold(release chan struct{}) {
	select {
	case <-release:
	case <-c.t.Context().Done():
	}
}

// depose cuts off a and d from all nodes, lets a append entries, and returns its successor b.
func (c *cluster) depose(entries int) *node {
	c.set(hooks{candidate: "b", isCut: func(from, to string, _ any) bool { return from == "a" || to == "a" || to == "d" }})
	for range entries {
		c.nodes["a"].Apply([]byte("never committed"), 0)
	}
	time.Sleep(time.Minute)
	return c.leader("b")
}
