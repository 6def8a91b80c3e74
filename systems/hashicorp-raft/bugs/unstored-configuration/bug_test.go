package hashicorpraftbugs

import (
	"errors"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// a fails to store the removal of c, and is elected again. It then removes b during a partition.
func TestUnstoredConfiguration(t *testing.T) {
	bugAndControl(t, "with a failed command", func(t *testing.T, isChange bool) {
		c := newCluster(t)
		a := c.nodes["a"]
		a.failsNextStore.Store(true)
		var failed raft.Future
		if isChange {
			failed = a.RemoveServer("c", 0, 0)
		} else {
			failed = a.Apply([]byte("never stored"), 0)
		}
		if err := failed.Error(); !errors.Is(err, errDiskFull) {
			t.Fatal("SETUP FAILED: the failed write returned", err)
		}
		time.Sleep(time.Minute)
		c.check(c.leader("a").Barrier(0).Error())
		c.set(hooks{candidate: "b", isCut: separate("a")})
		isRemoved := a.RemoveServer("b", 0, 0).Error() == nil
		b := c.leader("b")
		c.write(b, "on b")
		if isRemoved && a.Apply([]byte("on a"), 0).Error() == nil {
			t.Errorf("BUG: two leaders acknowledged writes: a has %q, and b has %q", a.history(), b.history())
		}
	})
}
