package main

import (
	"testing"

	"github.com/hashicorp/raft"
)

func votersOf(ids ...uint64) (c raft.Configuration) {
	for _, id := range ids {
		c.Servers = append(c.Servers, raft.Server{ID: serverID(id), Address: address(id)})
	}
	return c
}

func command(index, term uint64, data string) *raft.Log {
	return &raft.Log{Index: index, Term: term, Data: []byte(data)}
}

// sampleNode is in term 2. It has a snapshot at entry 1 with the voter n1, and then the command "a",
// the addition of n2, a barrier, and the command "b".
func sampleNode() *node {
	first := snapshotAt("first", 1, 1)
	first.Snapshot.Meta.Configuration, first.Snapshot.Meta.ConfigurationIndex = votersOf(1), 1
	n, _ := recoverNode(journalOf(write{Key: termKey, Value: []byte("2")}, first))
	n.delivered, n.Settings = 1, map[string]string{}
	check(n.StoreLogs([]*raft.Log{
		command(2, 2, "a"),
		{Index: 3, Term: 2, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(votersOf(1, 2))},
		{Index: 4, Term: 2, Type: raft.LogBarrier},
		command(5, 2, "b"),
	}))
	return n
}

func snapshotWith(c raft.Configuration, index uint64) write {
	return write{Snapshot: &snapshot{Meta: raft.SnapshotMeta{Index: 4, Term: 2, Configuration: c, ConfigurationIndex: index}}}
}

// Each case passes one of two values to a check: the correct one, and then a wrong one.
func TestChecksRejectOnlyWrongValues(t *testing.T) {
	for name, test := range map[string]struct {
		correct, wrong uint64
		check          func(n *node, x uint64) *violation
	}{
		"stored term": {2, 1, func(n *node, x uint64) *violation {
			return n.checkWrite(write{Key: termKey, Value: []byte(serverID(x))})
		}},
		"sent term":  {2, 3, (*node).checkSentTerm},
		"compaction": {1, 2, func(n *node, x uint64) *violation { return n.checkWrite(write{DeleteFrom: 1, DeleteTo: x}) }},
		"truncation": {5, 4, func(n *node, x uint64) *violation { return n.checkWrite(write{DeleteFrom: 4, DeleteTo: x}) }},
		"extensions": {0, 1, func(n *node, x uint64) *violation {
			return n.checkWrite(write{Entries: []*raft.Log{{Index: 6, Extensions: make([]byte, x)}}})
		}},
		"snapshot voters": {2, 3, func(n *node, x uint64) *violation { return n.checkWrite(snapshotWith(votersOf(1, x), 3)) }},
		"snapshot index":  {3, 1, func(n *node, x uint64) *violation { return n.checkWrite(snapshotWith(votersOf(1, 2), x)) }},
		"installation": {1, 9, func(n *node, x uint64) *violation {
			return n.checkInstalled(&raft.InstallSnapshotRequest{LastLogIndex: x, LastLogTerm: 1})
		}},
		"applied term": {2, 1, func(n *node, x uint64) *violation { return n.checkDelivery(command(2, x, "a")) }},
		"skipped configuration": {3, 2, func(n *node, x uint64) *violation {
			n.delivered, n.Settings["batching-fsm"] = x, "true"
			return n.checkDelivery(command(5, 2, "b"))
		}},
		"applied index": {3, 4, func(n *node, x uint64) *violation { return n.checkProgress(x, 3) }},
		"write index": {2, 3, func(n *node, x uint64) *violation {
			return n.checkResponse([]byte("a"), x, response{entry: n.entries[2]})
		}},
		"response": {2, 5, func(n *node, x uint64) *violation {
			return n.checkResponse([]byte("a"), x, response{entry: n.entries[x]})
		}},
		"late refusal": {'c', 'a', func(n *node, x uint64) *violation { return n.checkRefusal([]byte{byte(x)}, raft.ErrNotLeader) }},
		"early refusal": {'d', 'c', func(n *node, x uint64) *violation {
			n.checkRefusal([]byte{byte(x)}, raft.ErrEnqueueTimeout)
			return n.checkWrite(write{Entries: []*raft.Log{command(6, 2, "c")}})
		}},
		"barrier index":  {4, 3, func(n *node, x uint64) *violation { n.delivered = 2; return n.checkBarrier(x) }},
		"early barrier":  {2, 1, func(n *node, x uint64) *violation { n.delivered = x; return n.checkBarrier(4) }},
		"change index":   {3, 4, func(n *node, x uint64) *violation { return n.checkChange(change{2, addition}, x) }},
		"changed server": {2, 3, func(n *node, x uint64) *violation { return n.checkChange(change{x, addition}, 3) }},
	} {
		if v := test.check(sampleNode(), test.correct); v != nil {
			t.Errorf("%s: the correct value was rejected: %v", name, *v)
		}
		if test.check(sampleNode(), test.wrong) == nil {
			t.Errorf("%s: the wrong value was accepted", name)
		}
	}
}
