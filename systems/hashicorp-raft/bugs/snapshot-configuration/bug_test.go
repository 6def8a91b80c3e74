package hashicorpraftbugs

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// c stores the promotions of d and e, and then installs a snapshot from before them. It goes back to
// the voters a, b and c, and so takes b and itself for a majority.
func TestSnapshotRevertsConfiguration(t *testing.T) {
	bugAndControl(t, "with lost requests", func(t *testing.T, areResponsesLost bool) {
		c := newCluster(t, "d", "e")
		leader, follower := c.nodes["a"], c.nodes["c"]
		promoteDuringSnapshot(c, areResponsesLost)
		c.set(hooks{})
		c.write(leader, "caught up")
		for _, n := range c.nodes {
			c.await("replication", func() bool { return n.has("caught up") })
		}
		if follower.Stats()["last_snapshot_index"] == "0" {
			t.Fatal("SETUP FAILED: c installed no snapshot")
		}
		if voters := follower.voters(); len(voters) != 5 {
			t.Errorf("BUG: c has caught up, but has the voters %v instead of %v", voters, leader.voters())
		}

		c.set(hooks{candidate: "c", isCut: separate("b", "c")})
		time.Sleep(20 * time.Second)
		majority, minority := leader.Apply([]byte("majority"), 0), follower.Apply([]byte("minority"), 0)
		c.check(majority.Error())
		if minority.Error() == nil {
			t.Error("BUG: a and c both acknowledged a write during a partition")
		}

		c.set(hooks{candidate: anyNode})
		time.Sleep(20 * time.Second)
		if !follower.has("majority") {
			t.Error("BUG: after the partition, c lacks the write that a acknowledged")
		}
	})
}

// promoteDuringSnapshot commits the promotions of d and e while a writes a snapshot. Meanwhile, a's
// appends to c lose their requests or their responses, so that a must send the snapshot to c.
func promoteDuringSnapshot(c *cluster, areResponsesLost bool) {
	leader, release := c.nodes["a"], make(chan struct{})
	h := hooks{beforePersist: func() {
		select {
		case <-release:
		case <-c.t.Context().Done():
		}
	}}
	isAppendToC := func(_, to string, request any) bool {
		r, ok := request.(*raft.AppendEntriesRequest)
		return ok && to == "c" && !isHeartbeat(r)
	}
	if areResponsesLost {
		h.isResponseLost = isAppendToC
	} else {
		h.isCut = isAppendToC
	}
	c.set(h)
	c.write(leader, "in the snapshot")
	pending := leader.Snapshot()
	synctest.Wait()
	c.check(leader.AddVoter("d", "d", 0, 0).Error())
	c.check(leader.AddVoter("e", "e", 0, 0).Error())
	if areResponsesLost {
		c.await("c to store the promotions", func() bool { return len(c.nodes["c"].voters()) == 5 })
	}
	for range raft.DefaultConfig().TrailingLogs {
		c.write(leader, "filler")
	}
	synctest.Wait()
	close(release)
	c.check(pending.Error())
}

func (n *node) voters() (ids []raft.ServerID) {
	for _, server := range n.GetConfiguration().Configuration().Servers {
		if server.Suffrage == raft.Voter {
			ids = append(ids, server.ID)
		}
	}
	return ids
}
