package main

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"io"
	"strconv"
	"strings"
	"sync"

	"github.com/hashicorp/raft"
)

// machine is a raft.FSM. A command is a line protocol request, and its result is the text after
// "ok" in the reply.
type machine struct {
	sync.Mutex
	state
}

type state struct {
	Values map[string]string
	// The index of the last command, and a hash of all commands up to it.
	Applied, Hash uint64
}

func (m *machine) Apply(entry *raft.Log) interface{} {
	m.Lock()
	defer m.Unlock()
	hash := fnv.New64a()
	fmt.Fprintf(hash, "%x %s", m.Hash, entry.Data)
	m.Applied, m.Hash = entry.Index, hash.Sum64()

	words := strings.Fields(string(entry.Data))
	switch words[0] {
	case "put":
		m.Values[words[1]] = words[2]
		return ""
	case "cas":
		matches := m.value(words[1]) == words[2]
		if matches {
			m.Values[words[1]] = words[3]
		}
		return strconv.FormatBool(matches)
	}
	return m.value(words[1])
}

func (m *machine) value(key string) string {
	if value, exists := m.Values[key]; exists {
		return value
	}
	return "-"
}

func (m *machine) read(key string) string {
	m.Lock()
	defer m.Unlock()
	return m.value(key)
}

func (m *machine) position() (applied, hash uint64) {
	m.Lock()
	defer m.Unlock()
	return m.Applied, m.Hash
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	m.Lock()
	defer m.Unlock()
	encoded, err := json.Marshal(m.state)
	return snapshot(encoded), err
}

func (m *machine) Restore(source io.ReadCloser) error {
	var restored state
	if err := json.NewDecoder(source).Decode(&restored); err != nil {
		return err
	}
	m.Lock()
	defer m.Unlock()
	m.state = restored
	return nil
}

// snapshot is a raft.FSMSnapshot.
type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(s)
	return err
}

func (snapshot) Release() {}
