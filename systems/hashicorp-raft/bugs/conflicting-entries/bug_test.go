package hashicorpraftbugs

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// a has an uncommitted entry at the last index of the snapshot that it installs.
func TestSnapshotKeepsConflictingEntries(t *testing.T) {
	bugAndControl(t, "with a shorter log", func(t *testing.T, hasConflict bool) {
		c, entries := newCluster(t), 1
		if hasConflict {
			entries = 5
		}
		a, b := c.nodes["a"], c.depose(entries)
		c.write(b, "in the snapshot")
		b.compact()
		c.write(b, "new")
		c.set(hooks{})
		if time.Sleep(time.Minute); !a.has("new") {
			t.Errorf("BUG: a minute after the partition, a has applied only %q", a.history())
		}
	})
}

// a's uncommitted entries end before the snapshot that it installs. It later leads, and sends them to d.
func TestLeaderSendsEntriesFromBeforeSnapshot(t *testing.T) {
	bugAndControl(t, "without uncommitted entries", func(t *testing.T, hasEntries bool) {
		c, batch, entries := newCluster(t, "d"), raft.DefaultConfig().MaxAppendEntries, 0
		if hasEntries {
			entries = batch
		}
		a, b := c.nodes["a"], c.depose(entries)
		for range batch {
			c.write(b, "new")
		}
		b.compact()
		c.set(hooks{isCut: separate("d")})
		time.Sleep(time.Minute)
		c.check(b.LeadershipTransferToServer("a", "a").Error())
		c.write(c.leader("a"), "newer")
		// The snapshot that follows would overwrite d's state.
		c.set(hooks{isCut: func(_, _ string, request any) bool {
			_, isSnapshot := request.(*raft.InstallSnapshotRequest)
			return isSnapshot
		}})
		if time.Sleep(time.Minute); c.nodes["d"].has("never committed") && !a.has("never committed") {
			t.Error("BUG: d applied entries that were never committed")
		}
	})
}
