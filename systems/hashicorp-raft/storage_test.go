package main

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"labrys.invalid/labrys/labrys-go"
	"labrys.invalid/labrys/labrys-go/goroutines"
	"labrys.invalid/labrys/labrys-go/labrystest"
)

// recoverNode returns a node that is not an initial voter, and on which the library does not run.
func recoverNode(journal []byte) (*node, *labrystest.Recorder) {
	recorder := labrystest.NewRecorder(map[string][]byte{journalFile: journal})
	recorder.Env.ID = 4
	n := &node{Process: &goroutines.Process{Env: recorder.Env}}
	n.recoverDisk(nil)
	return n, recorder
}

func journalOf(writes ...write) (journal []byte) {
	for _, w := range writes {
		journal = labrys.AppendRecord(journal, must(json.Marshal(w)))
	}
	return journal
}

func entries(term, first, last uint64) (w write) {
	for index := first; index <= last; index++ {
		w.Entries = append(w.Entries, &raft.Log{Index: index, Term: term})
	}
	return w
}

func snapshotAt(id string, index, term uint64) write {
	return write{Snapshot: &snapshot{Meta: raft.SnapshotMeta{ID: id, Index: index, Term: term}}}
}

func TestRecoveryReportsTheLogAfterTheHighestSnapshot(t *testing.T) {
	n, recorder := recoverNode(journalOf(
		write{Key: "CurrentTerm", Value: []byte("2")},
		entries(1, 1, 6),
		write{DeleteFrom: 5, DeleteTo: 6},
		entries(2, 5, 5),
		snapshotAt("high", 3, 1),
		snapshotAt("low", 2, 1),
		write{DeleteFrom: 1, DeleteTo: 1},
	))
	hash := hashOf(new(raft.Log))
	want := fmt.Sprintf("snapshot 3 1\nentry 4 1 %d\nentry 5 2 %[1]d\ndurable 5 2\nstate 2 -1 follower 0", hash)
	if got := recorder.Outputs(); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	if first, last := must(n.FirstIndex()), must(n.LastIndex()); first != 2 || last != 5 {
		t.Errorf("the log has the entries %d to %d", first, last)
	}
}

func TestVoteIsSyncedAndRecovered(t *testing.T) {
	n, recorder := recoverNode(nil)
	check(n.SetUint64([]byte("LastVoteTerm"), 7))
	if outputs := recorder.Outputs(); !strings.HasSuffix(outputs, "\nfsync") {
		t.Fatalf("the vote was not synced:\n%s", outputs)
	}
	n, _ = recoverNode(recorder.File(journalFile))
	if got := must(n.GetUint64([]byte("LastVoteTerm"))); got != 7 {
		t.Errorf("recovered %d, want 7", got)
	}
}

func TestWritesAreDurableOnlyAfterTheirSync(t *testing.T) {
	for _, w := range []write{entries(2, 1, 3), snapshotAt("installed", 3, 2)} {
		n, recorder := recoverNode(nil)
		check(n.save(w))
		if outputs := recorder.Outputs(); !strings.HasSuffix(outputs, "\nfsync\ndurable 3 2") {
			t.Errorf("got:\n%s", outputs)
		}
	}
}

func TestUnsyncedAppendIsNotAmongTheKeptEntries(t *testing.T) {
	n, recorder := recoverNode(nil)
	check(n.save(snapshotAt("installed", 3, 2)))
	n.reportWrite(entries(2, 4, 4))
	n.perform(entries(2, 4, 4))
	n.reportKeptEntries()
	if outputs := recorder.Outputs(); strings.Contains(outputs, "durable 4") {
		t.Errorf("got:\n%s", outputs)
	}
}

func TestGrantedVoteMustBeSynced(t *testing.T) {
	term, candidate := write{Key: voteTermKey, Value: []byte("7")}, write{Key: voteCandidateKey, Value: []byte("1")}
	other := write{Key: voteCandidateKey, Value: []byte("2")}
	for name, test := range map[string]struct {
		recovered, synced, unsynced []write
		isViolated                  bool
	}{
		"synced":             {synced: []write{term, candidate}},
		"recovered":          {recovered: []write{term, candidate}},
		"being replaced":     {synced: []write{candidate, term, other}},
		"unknown keys":       {recovered: []write{{Key: "Vote", Value: []byte("1")}}},
		"empty store":        {isViolated: true},
		"unsynced term":      {synced: []write{candidate}, unsynced: []write{term}, isViolated: true},
		"unsynced candidate": {synced: []write{term}, unsynced: []write{candidate}, isViolated: true},
		"other candidate":    {recovered: []write{term, other}, isViolated: true},
	} {
		n, recorder := recoverNode(journalOf(test.recovered...))
		for _, w := range test.synced {
			check(n.save(w))
		}
		for _, w := range test.unsynced {
			n.perform(w)
		}
		n.syncedTerm, n.calls = 7, make(chan raft.RPC)
		go func() {
			rpc := <-n.calls
			rpc.Respond(&raft.RequestVoteResponse{Granted: true}, nil)
		}()
		n.OnCall(goroutines.Call{From: 1, Data: must(json.Marshal(request{Vote: &raft.RequestVoteRequest{Term: 7}}))})
		if outputs := recorder.Outputs(); strings.Contains(outputs, "violation") != test.isViolated {
			t.Errorf("%s:\n%s", name, outputs)
		}
	}
}

func TestDetectsASnapshotThatDoesNotMatchTheLog(t *testing.T) {
	for position, want := range map[[2]uint64]bool{{3, 1}: false, {3, 2}: true, {9, 1}: true} {
		n, _ := recoverNode(journalOf(entries(1, 1, 5)))
		check(n.save(snapshotAt("installed", position[0], position[1])))
		if n.hasUnreportedEntries != want {
			t.Errorf("index and term %v: got %v", position, n.hasUnreportedEntries)
		}
	}
}

// The compiler can't check the fields that the adapter reads by reflection.
func TestLibraryHasThePrivateFields(t *testing.T) {
	for path, want := range map[string]reflect.Kind{
		"commitIndex":                         reflect.Uint64,
		"configurations.latest.Servers":       reflect.Slice,
		"leaderState.commitment.commitIndex":  reflect.Uint64,
		"leaderState.commitment.matchIndexes": reflect.Map,
	} {
		current := reflect.TypeOf(new(raft.Raft))
		for _, name := range strings.Split(path, ".") {
			if current.Kind() == reflect.Ptr {
				current = current.Elem()
			}
			field, exists := current.FieldByName(name)
			if !exists {
				t.Fatalf("%s: %v has no field %s", path, current, name)
			}
			current = field.Type
		}
		if current.Kind() != want {
			t.Errorf("%s has the type %v", path, current)
		}
	}
}
