package hashicorpraftbugs

import (
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// The leader reads its last index, backs off, and then reads its commit index. If a new leader's first
// entry commits in between, its request has no entries, and the follower commits whatever it has at
// that index.
func TestFollowerAppliesUncommittedEntry(t *testing.T) {
	bugAndControl(t, "with a fast disk", func(t *testing.T, isDiskSlow bool) {
		c := newCluster(t)
		var failures atomic.Int32
		c.set(hooks{
			candidate: "b",
			isCut: func(from, to string, request any) bool {
				if r, ok := request.(*raft.AppendEntriesRequest); ok && to == "a" && !isHeartbeat(r) {
					failures.Add(1)
				}
				return separate("a")(from, to, request)
			},
			beforeStore: func(id string, entries []*raft.Log) {
				// After the sixth failure, b reads its last index within 100 ms, and then backs off for
				// 160 ms. Its first write as the leader ends during that backoff.
				if isDiskSlow && id == "b" && entries[0].Type == raft.LogNoop {
					for failures.Load() < 6 && t.Context().Err() == nil {
						time.Sleep(time.Millisecond)
					}
					time.Sleep(150 * time.Millisecond)
				}
			},
		})
		if err := c.nodes["a"].Apply([]byte("never committed"), 0).Error(); !errors.Is(err, raft.ErrLeadershipLost) {
			t.Fatal("SETUP FAILED: a write on the isolated leader returned", err)
		}
		c.write(c.leader("b"), "new")
		c.set(hooks{})
		c.await("a to catch up", func() bool { return c.nodes["a"].has("new") && c.nodes["b"].has("new") })
		if a, b := c.nodes["a"].history(), c.nodes["b"].history(); !slices.Equal(a, b) {
			t.Errorf("BUG: a applied %q, but b applied %q", a, b)
		}
	})
}
