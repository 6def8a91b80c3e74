package hashicorpraftbugs

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func TestUnreplicatedSelfRemoval(t *testing.T) { unreplicatedChange(t, (*node).RemoveServer) }

func TestUnreplicatedSelfDemotion(t *testing.T) { unreplicatedChange(t, (*node).DemoteVoter) }

func unreplicatedChange(t *testing.T, change func(*node, raft.ServerID, uint64, time.Duration) raft.IndexFuture) {
	bugAndControl(t, "with three voters", func(t *testing.T, hasTwoVoters bool) {
		c := newCluster(t)
		if hasTwoVoters {
			c.check(c.nodes["a"].DemoteVoter("c", 0, 0).Error())
		}
		c.set(hooks{isCut: separate("a")})
		c.expectLeadershipLost(change(c.nodes["a"], "a", 0, 0))
		c.expectRecovery()
	})
}

// The sole voter a commits the promotion of b alone, and then removes itself. b never campaigns.
func TestSelfRemovalAfterUnreplicatedPromotion(t *testing.T) {
	bugAndControl(t, "without the removal", func(t *testing.T, isRemoved bool) {
		c := newCluster(t)
		a := c.nodes["a"]
		c.check(a.DemoteVoter("c", 0, 0).Error())
		c.check(a.DemoteVoter("b", 0, 0).Error())
		c.set(hooks{isCut: separate("a")})
		c.check(a.AddVoter("b", "b", 0, 0).Error())
		if isRemoved {
			c.expectLeadershipLost(a.RemoveServer("a", 0, 0))
		} else {
			c.expectLeadershipLost(a.Barrier(0))
		}
		c.expectRecovery()
	})
}
