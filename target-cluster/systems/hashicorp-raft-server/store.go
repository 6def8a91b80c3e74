package main

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
)

// store is a raft.LogStore and a raft.StableStore. It appends each change to a journal as one line,
// and syncs it before the change becomes visible. The journal is never compacted.
type store struct {
	// Serializes changes, so that readers do not wait for the disk.
	writing sync.Mutex
	journal *os.File

	sync.RWMutex
	entries map[uint64]raft.Log
	values  map[string][]byte
}

type change struct {
	Append []*raft.Log       `json:",omitempty"`
	Delete *[2]uint64        `json:",omitempty"`
	Set    map[string][]byte `json:",omitempty"`
}

// openStore replays the journal, and discards an incomplete last line.
func openStore(path string) *store {
	journal := must(os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644))
	s := &store{journal: journal, entries: map[uint64]raft.Log{}, values: map[string][]byte{}}
	text := must(io.ReadAll(journal))
	text = text[:bytes.LastIndexByte(text, '\n')+1]
	for lines := json.NewDecoder(bytes.NewReader(text)); lines.More(); {
		var c change
		check(lines.Decode(&c))
		s.apply(c)
	}
	check(journal.Truncate(int64(len(text))))
	// After a kill, the last change may not have been synced.
	check(journal.Sync())
	return s
}

// write exits the process if the disk fails, because the state of the journal is then unknown.
func (s *store) write(c change) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	must(s.journal.Write(append(must(json.Marshal(c)), '\n')))
	check(s.journal.Sync())
	s.apply(c)
	return nil
}

func (s *store) apply(c change) {
	s.Lock()
	defer s.Unlock()
	for _, entry := range c.Append {
		s.entries[entry.Index] = *entry
	}
	if c.Delete != nil {
		for index := c.Delete[0]; index <= c.Delete[1]; index++ {
			delete(s.entries, index)
		}
	}
	for key, value := range c.Set {
		s.values[key] = value
	}
}

func (s *store) hasNoCommand(index uint64) bool {
	var entry raft.Log
	return s.GetLog(index, &entry) == nil && entry.Type != raft.LogCommand
}

// bounds searches all entries, because the log has a gap after a snapshot is installed.
func (s *store) bounds() (first, last uint64) {
	s.RLock()
	defer s.RUnlock()
	for index := range s.entries {
		if first == 0 || index < first {
			first = index
		}
		if index > last {
			last = index
		}
	}
	return first, last
}

// The methods of raft.LogStore.

func (s *store) FirstIndex() (uint64, error) {
	first, _ := s.bounds()
	return first, nil
}

func (s *store) LastIndex() (uint64, error) {
	_, last := s.bounds()
	return last, nil
}

func (s *store) GetLog(index uint64, out *raft.Log) error {
	s.RLock()
	defer s.RUnlock()
	entry, exists := s.entries[index]
	if !exists {
		return raft.ErrLogNotFound
	}
	*out = entry
	return nil
}

func (s *store) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

func (s *store) StoreLogs(entries []*raft.Log) error { return s.write(change{Append: entries}) }

func (s *store) DeleteRange(first, last uint64) error {
	return s.write(change{Delete: &[2]uint64{first, last}})
}

// The methods of raft.StableStore.

func (s *store) Set(key, value []byte) error {
	return s.write(change{Set: map[string][]byte{string(key): value}})
}

func (s *store) Get(key []byte) ([]byte, error) {
	s.RLock()
	defer s.RUnlock()
	return s.values[string(key)], nil
}

func (s *store) SetUint64(key []byte, value uint64) error {
	return s.Set(key, strconv.AppendUint(nil, value, 10))
}

func (s *store) GetUint64(key []byte) (uint64, error) {
	value, err := s.Get(key)
	if value == nil {
		return 0, err
	}
	return strconv.ParseUint(string(value), 10, 64)
}
