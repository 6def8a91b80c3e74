package hashicorpraftbugs

import (
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"
)

// The call that sends a snapshot to c fails, and a repeats it. The first request arrives after a has
// committed a further write with c alone.
func TestLateSnapshotDeletesAcknowledgedEntries(t *testing.T) {
	bugAndControl(t, "with an ordinary store", func(t *testing.T, isMonotonic bool) {
		c := newCluster(t)
		a, follower := c.nodes["a"], c.nodes["c"]
		follower.hasMonotonicLog.Store(isMonotonic)
		c.set(hooks{isCut: separate("c")})
		c.write(a, "in the snapshot")
		a.compact()
		var late atomic.Pointer[raft.InstallSnapshotRequest]
		c.set(hooks{isCut: func(_, to string, request any) bool {
			install, ok := request.(*raft.InstallSnapshotRequest)
			return ok && to == "c" && late.CompareAndSwap(nil, install)
		}})
		c.await("the second snapshot", func() bool { return follower.has("in the snapshot") })

		c.set(hooks{isCut: separate("b")})
		c.write(a, "new")
		c.set(hooks{isCut: separate("a")})
		snapshots, err := a.snapshots.List()
		c.check(err)
		_, data, err := a.snapshots.Open(snapshots[0].ID)
		c.check(err)
		c.check(a.transport.InstallSnapshot("c", "c", late.Load(), new(raft.InstallSnapshotResponse), data))

		// Until it restarts, c votes by the cached index of its last entry.
		c.check(follower.Shutdown().Error())
		follower.transport.Connect("b", c.nodes["b"].transport)
		follower.start(follower.store)
		c.set(hooks{candidate: anyNode, isCut: separate("a")})
		c.await("a successor", func() bool {
			return follower.Apply([]byte("next"), 0).Error() == nil || c.nodes["b"].Apply([]byte("next"), 0).Error() == nil
		})
		if c.await("replication", func() bool { return follower.has("next") }); !follower.has("new") {
			t.Errorf(`BUG: "new" was acknowledged, but c has applied %q`, follower.history())
		}
	})
}
