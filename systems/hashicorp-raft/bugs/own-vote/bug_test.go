package hashicorpraftbugs

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// a appends its own demotion, which leaves the voters b, c and d. b and c go on without it.
func TestVerifyLeaderCountsDemotedLeader(t *testing.T) {
	bugAndControl(t, "without a follower", func(t *testing.T, reachesD bool) {
		c := newCluster(t, "d")
		a := c.nodes["a"]
		c.check(a.AddVoter("d", "d", 0, 0).Error())
		time.Sleep(time.Second)
		// Only b acknowledges the demotion, so a does not commit it.
		c.set(hooks{isCut: separate("c", "d")})
		a.DemoteVoter("a", 0, 0)
		c.set(hooks{isCut: func(from, to string, request any) bool {
			if r, ok := request.(*raft.AppendEntriesRequest); ok && from == "a" && to == "d" {
				return !reachesD || !isHeartbeat(r)
			}
			return separate("a", "d")(from, to, request)
		}})
		a.LeadershipTransferToServer("b", "b")
		c.write(c.leader("b"), "new")
		expectNoStaleRead(t, a)
	})
}
