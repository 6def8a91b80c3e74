package hashicorpraftbugs

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// c campaigns during a partition. A snapshot is the only request that reaches it before the leader fails.
func TestCandidateKeepsLeaderAfterSnapshot(t *testing.T) {
	bugAndControl(t, "with a heartbeat", func(t *testing.T, isBug bool) {
		c := newCluster(t)
		a, candidate := c.nodes["a"], isolateCandidate(c)
		for range raft.DefaultConfig().TrailingLogs + 1 {
			c.write(a, "in the snapshot")
		}
		c.check(a.Snapshot().Error())
		c.write(a, "after the snapshot")

		c.set(hooks{isCut: func(_, to string, request any) bool {
			r, isAppend := request.(*raft.AppendEntriesRequest)
			return to == "c" && isAppend && (isBug || !isHeartbeat(r))
		}})
		c.await("the snapshot", func() bool { return candidate.has("in the snapshot") })
		if !isBug {
			c.await("a heartbeat", func() bool { return candidate.State() == raft.Follower })
		}
		c.check(a.Shutdown().Error())
		c.expectRecovery()
	})
}

// As above, but c briefly hears from the leader while it is the target of a transfer.
func TestCandidateKeepsLeaderAfterTransfer(t *testing.T) {
	bugAndControl(t, "without a transfer", func(t *testing.T, isBug bool) {
		c := newCluster(t)
		a, candidate := c.nodes["a"], isolateCandidate(c)
		if isBug {
			// TimeoutNow is the one call that the hooks do not cut: the partition ends just before it.
			a.LeadershipTransferToServer("c", "c")
		}
		c.set(hooks{})
		c.await("an append", func() bool { return candidate.Leader() == "a" })

		c.set(hooks{isCut: separate("c")})
		time.Sleep(5 * time.Second) // Lets the transfer time out.
		c.write(a, "after the transfer")
		c.check(a.Shutdown().Error())
		c.expectRecovery()
	})
}

// isolateCandidate cuts off c, and returns it as soon as it campaigns.
func isolateCandidate(c *cluster) *node {
	c.set(hooks{isCut: separate("c")})
	c.await("c to campaign", func() bool { return c.nodes["c"].State() == raft.Candidate })
	return c.nodes["c"]
}
