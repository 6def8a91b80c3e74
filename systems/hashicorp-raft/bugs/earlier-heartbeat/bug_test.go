package hashicorpraftbugs

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// VerifyLeader counts the response to a heartbeat that was answered before VerifyLeader was called.
func TestVerifyLeaderCountsEarlierHeartbeat(t *testing.T) {
	bugAndControl(t, "with the response first", func(t *testing.T, isResponseLate bool) {
		c := newCluster(t)
		release := make(chan struct{})
		var isHeld atomic.Bool
		c.set(hooks{beforeResponse: func(from, to string, r *raft.AppendEntriesRequest) {
			if from == "a" && to == "c" && isHeartbeat(r) && isHeld.CompareAndSwap(false, true) {
				select {
				case <-release:
				case <-t.Context().Done():
				}
			}
		}})
		c.await("a heartbeat", isHeld.Load)
		handOver(c)
		if isResponseLate {
			time.AfterFunc(50*time.Millisecond, func() { close(release) })
		} else {
			close(release)
			time.Sleep(50 * time.Millisecond)
		}
		expectNoStaleRead(t, c.nodes["a"])
	})
}
