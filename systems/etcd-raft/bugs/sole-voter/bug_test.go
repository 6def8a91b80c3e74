package etcdraftbugs

import (
	"testing"

	"go.etcd.io/raft/v3"
)

func TestRestartedSoleVoter(t *testing.T) {
	t.Run("bug", func(t *testing.T) { restartedSoleVoter(t, false) })
	t.Run("control after the first commit", func(t *testing.T) { restartedSoleVoter(t, true) })
}

// A sole voter loses a commit index that it did not have to sync, and is elected again.
func restartedSoleVoter(t *testing.T, waitsForCommit bool) {
	n := start(1, newStorage(1), true)
	check(n.Campaign())
	settle(n)
	write(t, "old", n)
	write(t, "new", n)

	check(n.storage.SetHardState(n.synced)) // The power loss.
	n = start(1, n.storage, true)
	check(n.Campaign())
	for n.BasicStatus().RaftState != raft.StateLeader {
		if !n.HasReady() {
			t.Fatal("SETUP FAILED: the restarted node was not elected")
		}
		n.handleReady()
	}
	if waitsForCommit {
		settle(n)
	}
	expectNew(t, read(n))
}
