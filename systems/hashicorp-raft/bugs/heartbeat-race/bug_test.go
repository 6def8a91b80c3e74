package hashicorpraftbugs

import (
	"slices"
	"testing"

	"github.com/hashicorp/raft"
)

// A heartbeat deposes a while its leader loop waits. That loop then appends a command in b's term.
func TestDeposedLeaderAppendsInNewTerm(t *testing.T) {
	bugAndControl(t, "without the fast path", func(t *testing.T, hasFastPath bool) {
		c := newCluster(t)
		a, b := c.nodes["a"], c.nodes["b"]
		c.set(hooks{hasFastPath: hasFastPath, isCut: func(from, to string, request any) bool {
			r, isAppend := request.(*raft.AppendEntriesRequest)
			return from == "a" || to == "a" && !(isAppend && isHeartbeat(r))
		}})
		// This stands for the late request of a transfer that has timed out.
		c.check(a.transport.TimeoutNow("b", "b", &raft.TimeoutNowRequest{RPCHeader: headerOf("a")}, new(raft.TimeoutNowResponse)))
		c.write(c.leader("b"), "new")
		c.await("a heartbeat", func() bool { return a.CurrentTerm() == b.CurrentTerm() })
		if a.Apply([]byte("never committed"), 0).Error() == nil {
			t.Fatal("SETUP FAILED: a write on the deposed leader succeeded")
		}
		c.set(hooks{})
		c.await("a to catch up", func() bool { return a.has("new") })
		if !slices.Equal(a.history(), b.history()) {
			t.Errorf("BUG: a applied %q, but b applied %q", a.history(), b.history())
		}
	})
}
