package hashicorpraftbugs

import (
	"testing"
	"time"
)

// The voters are a, c and d, but c does not know that d is one. Then a fails.
func TestStaleVoterAfterLeaderFailure(t *testing.T) {
	bugAndControl(t, "with a current voter", func(t *testing.T, isStale bool) {
		c := replaceVoter(t, isStale)
		c.check(c.nodes["a"].Shutdown().Error())
		c.expectRecovery()
	})
}

// As above, but a keeps running, and appends its own removal, which reaches only d.
func TestStaleVoterAfterSelfRemoval(t *testing.T) {
	bugAndControl(t, "with a current voter", func(t *testing.T, isStale bool) {
		c := replaceVoter(t, isStale)
		c.set(hooks{isCut: separate("c")})
		c.expectLeadershipLost(c.nodes["a"].RemoveServer("a", 0, 0))
		c.expectRecovery()
	})
}

// replaceVoter commits the promotion of d and the demotion of b. If isStale, c misses both.
func replaceVoter(t *testing.T, isStale bool) *cluster {
	c := newCluster(t, "d")
	if isStale {
		c.set(hooks{isCut: separate("c")})
	}
	c.check(c.nodes["a"].AddVoter("d", "d", 0, 0).Error())
	c.check(c.nodes["a"].DemoteVoter("b", 0, 0).Error())
	time.Sleep(time.Second) // Lets both changes reach every connected node.
	return c
}
