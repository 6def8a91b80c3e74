package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sort"
	"strconv"

	"github.com/hashicorp/raft"

	"labrys.invalid/labrys/labrys-go"
)

const journalFile = "journal"

// The keys under which the library stores its term and its vote.
const termKey, voteTermKey, voteCandidateKey = "CurrentTerm", "LastVoteTerm", "LastVoteCand"

var errInjected = errors.New("injected write error")

// disk is the contents of the library's three stores. As in raft-boltdb, each write is atomic and
// synced, and the log may have gaps.
type disk struct {
	values  map[string][]byte
	entries map[uint64]*raft.Log
	// The snapshot with the highest index is first.
	snapshots                      []*snapshot
	isRecovered                    bool
	errorsLeft, snapshotErrorsLeft uint64
	// Whether the last write removed entries.
	hasDeleted bool
	// The recovered vote, and its value after each sync of one of its keys.
	syncedVotes []vote
}

type vote struct{ term, candidate string }

// write is a record in the journal.
type write struct {
	Key                  string      `json:",omitempty"`
	Value                []byte      `json:",omitempty"`
	Entries              []*raft.Log `json:",omitempty"`
	DeleteFrom, DeleteTo uint64      `json:",omitempty"`
	Snapshot             *snapshot   `json:",omitempty"`
}

type snapshot struct {
	Meta raft.SnapshotMeta
	Data []byte
}

// recoverDisk replays the journal. The bootstrapped state precedes it, and is never written.
func (n *node) recoverDisk(config *raft.Config) {
	n.values, n.entries = map[string][]byte{}, map[uint64]*raft.Log{}
	if contains(n.Voters, n.ID) {
		var initial raft.Configuration
		for _, id := range n.Voters {
			initial.Servers = append(initial.Servers, raft.Server{ID: serverID(id), Address: address(id)})
		}
		if err := raft.BootstrapCluster(config, n, n, n, n, initial); err != nil {
			fatal(err)
		}
	}
	n.Lock()
	defer n.Unlock()
	for _, record := range n.RecoverRecords(journalFile) {
		var w write
		check(json.Unmarshal(record, &w))
		n.perform(w)
	}
	n.isRecovered = true
	n.syncedTerm, n.syncedSnapshot = n.currentTerm(), n.snapshotIndex()
	n.syncedVotes = []vote{{string(n.values[voteTermKey]), string(n.values[voteCandidateKey])}}
	if len(n.snapshots) > 0 {
		n.ReportSnapshot(n.snapshotIndex(), n.snapshots[0].Meta.Term)
		// After an interrupted installation, the library may still discard a conflicting log as it starts.
		last := n.entries[n.snapshotIndex()]
		n.hasUnreportedEntries = last != nil && last.Term != n.snapshots[0].Meta.Term
	}
	if !n.hasUnreportedEntries {
		n.reportLog()
	}
	n.ReportState(n.currentTerm(), -1, "follower", 0)
}

// reportLog reports all entries that follow the latest snapshot. They must have been synced.
func (n *node) reportLog() {
	var last *raft.Log
	for index := n.snapshotIndex() + 1; n.entries[index] != nil; index++ {
		last = n.entries[index]
		n.reportEntry(last)
	}
	if last != nil {
		n.ReportDurable(last.Index, last.Term)
	}
}

// reportKeptEntries reports what the library has kept of a log that did not match its snapshot.
func (n *node) reportKeptEntries() {
	if n.hasUnreportedEntries {
		n.hasUnreportedEntries = false
		n.reportLog()
	}
}

func (d *disk) perform(w write) {
	if w.Key != "" {
		d.values[w.Key] = w.Value
	}
	for _, entry := range w.Entries {
		stored := *entry
		d.entries[entry.Index] = &stored
	}
	for index := w.DeleteFrom; index <= w.DeleteTo; index++ {
		delete(d.entries, index)
	}
	if w.Snapshot != nil && d.findSnapshot(w.Snapshot.Meta.ID) == nil {
		d.snapshots = append(d.snapshots, w.Snapshot)
		sort.SliceStable(d.snapshots, func(i, j int) bool { return d.snapshots[i].Meta.Index > d.snapshots[j].Meta.Index })
	}
}

func (n *node) save(w write) error {
	n.Lock()
	defer n.Unlock()
	if n.fails(w) {
		n.errorsLeft--
		n.ReportInjectedError()
		return errInjected
	}
	n.hasDeleted = w.DeleteTo > 0
	if n.isRecovered {
		n.report()
		n.reportWrite(w)
		n.require(n.checkWrite(w))
		n.Append(journalFile, labrys.AppendRecord(nil, must(json.Marshal(w))))
	}
	n.perform(w)
	if n.isRecovered {
		n.syncWrite(w)
	}
	return nil
}

// syncWrite syncs w, then updates the durable index, the synced term or the vote history.
func (n *node) syncWrite(w write) {
	blocks := n.Settings["append-blocks"]
	if len(w.Entries) == 0 {
		blocks = n.Settings["other-writes-block"]
	}
	if blocks == "goroutine" {
		n.AwaitSync()
	} else {
		n.Fsync()
	}
	switch previous := n.syncedVotes[len(n.syncedVotes)-1]; {
	case len(w.Entries) > 0:
		last := w.Entries[len(w.Entries)-1]
		n.ReportDurable(last.Index, last.Term)
	case w.Snapshot != nil:
		n.ReportDurable(w.Snapshot.Meta.Index, w.Snapshot.Meta.Term)
		if w.Snapshot.Meta.Index > n.syncedSnapshot {
			n.syncedSnapshot = w.Snapshot.Meta.Index
		}
	case w.Key == termKey:
		if term := parseNumber(string(w.Value)); term > n.syncedTerm {
			n.syncedTerm = term
		}
	case w.Key == voteTermKey:
		n.syncedVotes = append(n.syncedVotes, vote{string(w.Value), previous.candidate})
	case w.Key == voteCandidateKey:
		n.syncedVotes = append(n.syncedVotes, vote{previous.term, string(w.Value)})
	}
}

// requireSyncedVote reports a violation if the given vote has not been synced to the stable store.
// It does nothing if the store has an unknown key, since a fork may keep its vote there.
// State events omit the vote because a candidate may request votes before persisting its own.
func (n *node) requireSyncedVote(candidate, term uint64) {
	// Ranging over the map would draw a random number, and so change the schedule.
	unknownKeys := len(n.values)
	for _, key := range []string{termKey, voteTermKey, voteCandidateKey} {
		if _, exists := n.values[key]; exists {
			unknownKeys--
		}
	}
	if unknownKeys == 0 && !contains(n.syncedVotes, vote{strconv.FormatUint(term, 10), string(address(candidate))}) {
		n.ReportViolation("Vote Durability", fmt.Sprintf(
			"n%d voted for n%d in term %d, but has not synced that vote", n.ID, candidate, term))
	}
}

// fails draws whether a write fails, without any effect. Rare writes fail more often. The library
// panics on purpose if it can't store its term.
func (n *node) fails(w write) bool {
	if n.errorsLeft == 0 || n.raft == nil || w.Key == termKey {
		return false
	}
	if len(w.Entries) > 0 && w.Entries[0].Type == raft.LogCommand && !n.hasDeleted {
		return n.Rand.Intn(200) == 0
	}
	return n.Rand.Intn(8) == 0
}

// snapshotFails draws whether a step in writing or transferring a snapshot fails.
func (n *node) snapshotFails() bool {
	n.Lock()
	defer n.Unlock()
	fails := n.snapshotErrorsLeft > 0 && n.Rand.Intn(8) == 0
	if fails {
		n.snapshotErrorsLeft--
		n.ReportInjectedError()
	}
	return fails
}

// reportWrite reports the changes after the latest snapshot. The library keeps some entries before it.
func (n *node) reportWrite(w write) {
	first := n.snapshotIndex() + 1
	// The library may write while it starts, before it has a role.
	if n.raft != nil && (len(w.Entries) > 0 || w.DeleteTo >= first) {
		n.reportRole()
	}
	if w.DeleteTo >= first {
		if w.DeleteFrom > first {
			first = w.DeleteFrom
		}
		n.ReportTruncate(first)
	}
	if len(w.Entries) > 0 {
		// Report the retained entries first; otherwise the new ones would be marked durable with them.
		n.reportKeptEntries()
	}
	for _, entry := range w.Entries {
		if entry.Index >= first {
			n.reportEntry(entry)
		}
	}
	if w.Snapshot != nil && w.Snapshot.Meta.Index >= first {
		n.ReportSnapshot(w.Snapshot.Meta.Index, w.Snapshot.Meta.Term)
		last := n.entries[w.Snapshot.Meta.Index]
		n.hasUnreportedEntries = last == nil || last.Term != w.Snapshot.Meta.Term
	}
}

func (d *disk) snapshotIndex() uint64 {
	if len(d.snapshots) == 0 {
		return 0
	}
	return d.snapshots[0].Meta.Index
}

func (d *disk) currentTerm() uint64 { return must(d.GetUint64([]byte(termKey))) }

// The methods of raft.StableStore.

func (n *node) Set(key, value []byte) error { return n.save(write{Key: string(key), Value: value}) }

func (n *node) SetUint64(key []byte, value uint64) error {
	return n.Set(key, strconv.AppendUint(nil, value, 10))
}

func (d *disk) Get(key []byte) ([]byte, error) { return d.values[string(key)], nil }

func (d *disk) GetUint64(key []byte) (uint64, error) {
	if value := d.values[string(key)]; value != nil {
		return strconv.ParseUint(string(value), 10, 64)
	}
	return 0, nil
}

// The methods of raft.LogStore.

func (n *node) StoreLog(entry *raft.Log) error { return n.StoreLogs([]*raft.Log{entry}) }

func (n *node) StoreLogs(entries []*raft.Log) error { return n.save(write{Entries: entries}) }

func (n *node) DeleteRange(from, to uint64) error {
	return n.save(write{DeleteFrom: from, DeleteTo: to})
}

// IsMonotonic returns whether the library must leave no gap in the log, as for raft-wal.
func (n *node) IsMonotonic() bool { return n.Settings["monotonic-log"] == "true" }

func (d *disk) GetLog(index uint64, entry *raft.Log) error {
	if d.entries[index] == nil {
		return raft.ErrLogNotFound
	}
	*entry = *d.entries[index]
	return nil
}

func (d *disk) FirstIndex() (first uint64, _ error) {
	for index := range d.entries {
		if first == 0 || index < first {
			first = index
		}
	}
	return first, nil
}

func (d *disk) LastIndex() (last uint64, _ error) {
	for index := range d.entries {
		if index > last {
			last = index
		}
	}
	return last, nil
}

// The methods of raft.SnapshotStore.

func (n *node) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration,
	configurationIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	if n.snapshotFails() {
		return nil, errInjected
	}
	return &snapshotSink{node: n, meta: raft.SnapshotMeta{
		Version: version, ID: fmt.Sprint(term, "-", index), Index: index, Term: term,
		Configuration: configuration, ConfigurationIndex: configurationIndex,
	}}, nil
}

func (d *disk) List() (list []*raft.SnapshotMeta, _ error) {
	for _, s := range d.snapshots {
		list = append(list, &s.Meta)
	}
	return list, nil
}

func (d *disk) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s := d.findSnapshot(id)
	if s == nil {
		return nil, nil, fmt.Errorf("snapshot %s does not exist", id)
	}
	return &s.Meta, snapshotReader{io.NopCloser(bytes.NewReader(s.Data)), s.Meta.Index}, nil
}

func (d *disk) findSnapshot(id string) *snapshot {
	for _, s := range d.snapshots {
		if s.Meta.ID == id {
			return s
		}
	}
	return nil
}

type snapshotReader struct {
	io.ReadCloser
	index uint64
}

type snapshotSink struct {
	data []byte
	node *node
	meta raft.SnapshotMeta
}

func (s *snapshotSink) Write(data []byte) (int, error) {
	if s.node.snapshotFails() {
		return 0, errInjected
	}
	s.data = append(s.data, data...)
	return len(data), nil
}

func (s *snapshotSink) ID() string { return s.meta.ID }

func (s *snapshotSink) Cancel() error { return nil }

func (s *snapshotSink) Close() error {
	s.meta.Size = int64(len(s.data))
	return s.node.save(write{Snapshot: &snapshot{s.meta, s.data}})
}
