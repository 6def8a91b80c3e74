package hashicorpraftbugs

import (
	"testing"
	"time"
)

// a's log starts with an uncommitted entry, so the last entry that it shares with b is in its snapshot.
func TestFollowerRejectsEntriesAfterSnapshot(t *testing.T) {
	bugAndControl(t, "with trailing logs", func(t *testing.T, isCompacted bool) {
		c := newCluster(t)
		a := c.nodes["a"]
		c.write(c.depose(1), "new")
		if isCompacted {
			a.compact()
		} else {
			c.check(a.Snapshot().Error())
		}
		c.set(hooks{})
		if time.Sleep(time.Minute); !a.has("new") {
			t.Errorf("BUG: a minute after the partition, a has applied only %q", a.history())
		}
	})
}
