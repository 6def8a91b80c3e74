package hashicorpraftbugs

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// d is removed and added again while a snapshot is on its way. That snapshot arrives after d has caught up.
func TestOldSnapshotRollsBack(t *testing.T) {
	bugAndControl(t, "without the delay", func(t *testing.T, isLate bool) {
		c := newCluster(t, "d")
		a, d, release := c.nodes["a"], c.nodes["d"], make(chan struct{})
		c.set(hooks{isCut: separate("d")})
		c.write(a, "in the snapshot")
		a.compact()
		var isSent atomic.Bool
		c.set(hooks{isCut: func(_, to string, request any) bool {
			if _, ok := request.(*raft.InstallSnapshotRequest); ok && to == "d" && isSent.CompareAndSwap(false, true) && isLate {
				c.hold(release)
			}
			return false
		}})
		c.await("a snapshot", isSent.Load)
		synctest.Wait()
		c.check(a.RemoveServer("d", 0, 0).Error())
		c.check(a.AddNonvoter("d", "d", 0, 0).Error())
		c.write(a, "new")
		c.await("d to catch up", func() bool { return d.has("new") })
		close(release)
		if time.Sleep(time.Minute); !d.has("new") {
			t.Errorf(`BUG: a minute after it applied "new", d has only %q`, d.history())
		}
	})
}
