package main

import (
	"fmt"

	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"labrys.invalid/labrys/labrys-go/labrystest"
)

func openLog(data []byte) (*storage, *labrystest.Recorder) {
	recorder := labrystest.NewRecorder(map[string][]byte{logFile: data})
	return openStorage(recorder.Env, nil), recorder
}

func saveEntries(s *storage, term, first, last uint64) {
	ready := raft.Ready{HardState: held(&pb.HardState{Term: set(term), Vote: set[uint64](2), Commit: set[uint64](1)}), MustSync: true}
	for index := first; index <= last; index++ {
		ready.Entries = append(ready.Entries, held(&pb.Entry{Index: set(index), Term: set(term)}))
	}
	s.save(ready)
}

func expectLog(t *testing.T, data []byte, want string) {
	t.Helper()
	s, _ := openLog(data)
	got := fmt.Sprintf("term %d, vote %d, snapshot %d:", get(s.hardState.Term), get(s.hardState.Vote), s.snapshotIndex())
	for _, entry := range s.entries() {
		got += fmt.Sprint(" ", get(entry.Term))
	}
	if got != want {
		t.Errorf("recovered %q from %d bytes, want %q", got, len(data), want)
	}
}

func TestReadyIsRecoveredCompletelyOrNotAtAll(t *testing.T) {
	s, recorder := openLog(nil)
	saveEntries(s, 2, 2, 5)
	synced := len(recorder.File(logFile))
	saveEntries(s, 3, 3, 4)
	data := recorder.File(logFile)
	for size := synced; size < len(data); size++ {
		expectLog(t, data[:size], "term 2, vote 2, snapshot 1: 2 2 2 2")
	}
	expectLog(t, data, "term 3, vote 2, snapshot 1: 2 3 3")
}

func TestCompactionKeepsTheVoteAndLaterEntries(t *testing.T) {
	s, recorder := openLog(nil)
	saveEntries(s, 2, 2, 5)
	s.compact(held(&pb.Snapshot{Metadata: held(&pb.SnapshotMetadata{Index: set[uint64](4), Term: set[uint64](2)})}))
	expectLog(t, recorder.File(logFile), "term 2, vote 2, snapshot 4: 2")
}

func TestInstalledSnapshotKeepsTheVoteAndIsSynced(t *testing.T) {
	s, recorder := openLog(nil)
	saveEntries(s, 3, 2, 5)
	mustSync := s.save(raft.Ready{Snapshot: held(&pb.Snapshot{Metadata: held(&pb.SnapshotMetadata{Index: set[uint64](9), Term: set[uint64](3)})})})
	expectLog(t, recorder.File(logFile), "term 3, vote 2, snapshot 9:")
	if !mustSync {
		t.Error("the snapshot would not be synced")
	}
}

func TestSplitWritesStoreTheEntriesBeforeTheTerm(t *testing.T) {
	s, recorder := openLog(nil)
	s.splitsWrites = true
	saveEntries(s, 2, 2, 5)
	saveEntries(s, 3, 3, 4)
	data := recorder.File(logFile)
	expectLog(t, data[:len(data)-1], "term 2, vote 2, snapshot 1: 2 3 3")
	expectLog(t, data, "term 3, vote 2, snapshot 1: 2 3 3")
}
