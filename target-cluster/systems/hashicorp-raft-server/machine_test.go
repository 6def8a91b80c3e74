package main

import (
	"bytes"
	"io"
	"testing"

	"github.com/hashicorp/raft"
)

func applyAll(commands ...string) (m *machine, result interface{}) {
	m = &machine{state: state{Values: map[string]string{}}}
	for i, command := range commands {
		result = m.Apply(&raft.Log{Index: uint64(i + 1), Data: []byte(command)})
	}
	return m, result
}

func TestCompareAndSet(t *testing.T) {
	for command, want := range map[string][2]string{"cas k 1 2": {"true", "2"}, "cas k - 2": {"false", "1"}} {
		if m, result := applyAll("cas k - 1", command); result != want[0] || m.read("k") != want[1] {
			t.Errorf("%s: returned %v and left %s, want %v", command, result, m.read("k"), want)
		}
	}
}

func TestHashCoversEarlierCommandsAndSurvivesASnapshot(t *testing.T) {
	original, _ := applyAll("put k 1", "put k 3")
	other, _ := applyAll("put k 2", "put k 3")
	if original.Hash == other.Hash {
		t.Error("different logs have the same hash")
	}
	other.Values["stale"] = "4"
	check(other.Restore(io.NopCloser(bytes.NewReader(must(original.Snapshot()).(snapshot)))))
	if applied, hash := other.position(); applied != 2 || hash != original.Hash || other.read("stale") != "-" {
		t.Errorf("restored %v, want %v", other.state, original.state)
	}
}
