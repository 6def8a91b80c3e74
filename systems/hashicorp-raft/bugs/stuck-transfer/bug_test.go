package hashicorpraftbugs

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// Two transfers time out while the replication to c waits for a response. Then a steps down, and is elected again.
func TestLeaderIsStuckInEarlierTransfer(t *testing.T) {
	t.Run("bug", func(t *testing.T) {
		// The transfer's goroutines outlive Shutdown, for which synctest panics.
		defer func() {
			if cause := recover(); cause != nil {
				t.Error("BUG: after Shutdown:", cause)
			}
		}()
		synctest.Test(t, func(t *testing.T) { interruptTransfer(t, true) })
	})
	t.Run("control with one transfer", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) { interruptTransfer(t, false) })
	})
}

func interruptTransfer(t *testing.T, isRetried bool) {
	c := newCluster(t)
	a, release := c.nodes["a"], make(chan struct{})
	c.set(hooks{beforeResponse: func(_, to string, r *raft.AppendEntriesRequest) {
		if to == "c" && !isHeartbeat(r) {
			c.hold(release)
		}
	}})
	c.write(a, "unacknowledged")
	transfer := func() {
		synctest.Wait()
		if a.LeadershipTransferToServer("c", "c").Error() == nil {
			t.Fatal("SETUP FAILED: a transfer to a lagging follower succeeded")
		}
	}
	if transfer(); isRetried {
		transfer()
	}
	c.set(hooks{isCut: separate("a")})
	time.Sleep(5 * time.Second)
	close(release)
	c.set(hooks{candidate: "a"})
	time.Sleep(time.Minute)
	if err := c.leader("a").Apply([]byte("new"), 0).Error(); err != nil {
		t.Error("BUG: a minute later, a write on the leader returned:", err)
	}
}
