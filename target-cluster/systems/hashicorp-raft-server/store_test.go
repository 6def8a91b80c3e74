package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"
)

func reopen(s *store) *store {
	check(s.journal.Close())
	return openStore(s.journal.Name())
}

func TestStoreSurvivesARestart(t *testing.T) {
	s := openStore(filepath.Join(t.TempDir(), "journal"))
	check(s.StoreLogs([]*raft.Log{{Index: 1}, {Index: 2}, {Index: 9, Data: []byte("two\nlines")}}))
	check(s.DeleteRange(1, 1))
	check(s.SetUint64([]byte("term"), 7))

	s = reopen(s)

	var entry raft.Log
	check(s.GetLog(9, &entry))
	first, last := s.bounds()
	if term := must(s.GetUint64([]byte("term"))); first != 2 || last != 9 || term != 7 || string(entry.Data) != "two\nlines" {
		t.Errorf("recovered the entries %d to %d, the term %d and the data %q", first, last, term, entry.Data)
	}
	if err := s.GetLog(5, &entry); err != raft.ErrLogNotFound {
		t.Errorf("reading the gap: got %v", err)
	}
}

func TestTornChangeIsDiscardedBeforeTheNextOne(t *testing.T) {
	path := filepath.Join(t.TempDir(), "journal")
	s := openStore(path)
	check(s.StoreLog(&raft.Log{Index: 1}))
	check(s.StoreLogs([]*raft.Log{{Index: 2}, {Index: 3}}))
	check(os.Truncate(path, must(os.Stat(path)).Size()-5))

	s = reopen(s)
	check(s.StoreLog(&raft.Log{Index: 2}))

	if first, last := reopen(s).bounds(); first != 1 || last != 2 {
		t.Errorf("recovered the entries %d to %d", first, last)
	}
}
