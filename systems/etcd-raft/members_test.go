package main

import (
	"testing"

	pb "go.etcd.io/raft/v3/raftpb"
)

func TestNextChangeAddsVotersFirst(t *testing.T) {
	for _, test := range []struct {
		mode             string
		outgoing, voters []uint64
		want             string
	}{
		{"single", nil, []uint64{3, 2, 1}, "none"},
		{"single", nil, []uint64{2, 3}, "r1"},
		{"single", nil, []uint64{3, 4}, "v4"},
		{"joint", nil, []uint64{3, 4}, "v4 r1 r2"},
		// An empty change leaves the joint configuration.
		{"joint", []uint64{1, 2}, []uint64{3, 4}, ""},
	} {
		n := &node{
			settings: settings{confChange: test.mode},
			config:   held(&pb.ConfState{Voters: []uint64{1, 2, 3}, VotersOutgoing: test.outgoing}),
		}
		got := "none"
		if change := n.nextChange(test.voters, nil); change != nil {
			got = pb.ConfChangesToString(change.AsV2().Changes)
		}
		if got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}
