package hashicorpraftbugs

import (
	"errors"
	"testing"

	"github.com/hashicorp/raft"
)

// tornStore loses the second of the two writes of a vote, as a crash between them does.
type tornStore struct {
	raft.StableStore
	writes int
}

func (s *tornStore) write(key []byte, perform func() error) error {
	if string(key) != "CurrentTerm" {
		if s.writes++; s.writes > 1 {
			return errors.New("crashed")
		}
	}
	return perform()
}

func (s *tornStore) Set(key, value []byte) error {
	return s.write(key, func() error { return s.StableStore.Set(key, value) })
}

func (s *tornStore) SetUint64(key []byte, value uint64) error {
	return s.write(key, func() error { return s.StableStore.SetUint64(key, value) })
}

// The test plays a and c. b votes for a, commits an entry of c, and crashes while it votes for c.
func TestTornVote(t *testing.T) {
	bugAndControl(t, "with both writes", func(t *testing.T, isTorn bool) {
		c := newCluster(t)
		b := c.nodes["b"]
		term, last := b.CurrentTerm(), b.LastIndex()
		c.set(hooks{isCut: func(string, string, any) bool { return true }})
		restartAndAsk := func(stable raft.StableStore, from string, term, lastIndex, lastTerm uint64) bool {
			c.check(b.Shutdown().Error())
			b.start(stable)
			var response raft.RequestVoteResponse
			c.check(c.nodes[from].transport.RequestVote("b", "b", &raft.RequestVoteRequest{
				RPCHeader: headerOf(from), Term: term, LastLogIndex: lastIndex, LastLogTerm: lastTerm,
			}, &response))
			return response.Granted
		}
		if !restartAndAsk(b.store, "a", term+1, last, term) {
			t.Fatal("SETUP FAILED: b denied its first vote")
		}
		c.check(c.nodes["c"].transport.AppendEntries("b", "b", &raft.AppendEntriesRequest{
			RPCHeader: headerOf("c"), Term: term + 2, PrevLogEntry: last, PrevLogTerm: term, LeaderCommitIndex: last + 1,
			Entries: []*raft.Log{{Index: last + 1, Term: term + 2, Data: []byte("new")}},
		}, new(raft.AppendEntriesResponse)))
		c.await("b to apply", func() bool { return b.has("new") })
		var stable raft.StableStore = b.store
		if isTorn {
			stable = &tornStore{StableStore: stable}
		}
		restartAndAsk(stable, "c", term+3, last+1, term+2)
		if restartAndAsk(b.store, "a", term+3, last, term) {
			t.Error("BUG: b voted for a candidate that lacks a committed entry")
		}
	})
}
