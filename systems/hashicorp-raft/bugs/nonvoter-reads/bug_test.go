package hashicorpraftbugs

import "testing"

// VerifyLeader succeeds on a deposed leader that reaches only a non-voter.
func TestVerifyLeaderCountsNonvoter(t *testing.T) {
	bugAndControl(t, "without it", func(t *testing.T, hasNonvoter bool) {
		var nonvoters []string
		if hasNonvoter {
			nonvoters = []string{"d"}
		}
		c := newCluster(t, nonvoters...)
		handOver(c)
		expectNoStaleRead(t, c.nodes["a"])
	})
}
