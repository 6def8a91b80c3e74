package hashicorpraftbugs

import (
	"testing"
	"time"
)

// a reads the previous entry of a request while it leads, and the next one after b has replaced both.
func TestDeposedLeaderMixesTwoLogs(t *testing.T) {
	bugAndControl(t, "with a prompt read", func(t *testing.T, isReadSlow bool) {
		c := newCluster(t, "d")
		a, d := c.nodes["a"], c.nodes["d"]
		first, release := a.LastIndex()+1, make(chan struct{})
		c.set(hooks{isCut: separate("a", "d"), beforeRead: func(node string, index uint64) {
			if isReadSlow && node == "a" && index == first+1 {
				c.hold(release)
			}
		}})
		a.Apply([]byte("never committed"), 0)
		c.await("replication to d", func() bool { return d.LastIndex() == first })
		a.Apply([]byte("never committed either"), 0)

		c.set(hooks{candidate: "b", isCut: separate("a", "d")})
		b := c.leader("b")
		c.write(b, "new")
		c.set(hooks{isCut: func(from, to string, _ any) bool { return to == "d" && from != "a" }})
		c.await("replication to a", func() bool { return a.has("new") })
		close(release)

		// b would start before both entries. The next leader starts after them.
		c.check(b.LeadershipTransferToServer("c", "c").Error())
		c.write(c.leader("c"), "last")
		time.Sleep(time.Minute)
		c.set(hooks{})
		c.await("d to catch up", func() bool { return d.has("last") })
		if d.has("never committed") {
			t.Errorf("BUG: d has applied %q, and b %q", d.history(), b.history())
		}
	})
}
