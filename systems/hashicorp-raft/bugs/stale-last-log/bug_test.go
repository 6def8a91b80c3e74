package hashicorpraftbugs

import (
	"testing"
	"time"
)

// The deposed leader a returns, and its first write of the new leader's entries fails.
func TestStaleLastLog(t *testing.T) {
	bugAndControl(t, "without a truncation", func(t *testing.T, hasConflict bool) {
		c := newCluster(t)
		a, conflicting := c.nodes["a"], 0
		if hasConflict {
			conflicting = 3
		}
		b := c.depose(conflicting)
		c.write(b, "missed")
		a.failsNextStore.Store(true)
		c.set(hooks{candidate: "b"})
		c.await("the write to fail", func() bool { return !a.failsNextStore.Load() })
		for range 10 {
			c.write(b, "new")
		}
		if time.Sleep(5 * time.Minute); !a.has("new") {
			stored, err := a.store.LastIndex()
			c.check(err)
			t.Errorf("BUG: after 5 minutes, a has only %q; its log ends at %d, but LastIndex is %d", a.history(), stored, a.LastIndex())
		}
	})
}
