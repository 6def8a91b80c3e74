package main

import (
	"math"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"labrys.invalid/labrys/labrys-go"
)

const logFile = "log"

// storage is a MemoryStorage with a write-ahead log. Each record of the log holds a snapshot, which
// may be empty, the hard state and any number of entries, so a Ready is saved completely or not at
// all, unless writes are split. A snapshot starts a new log.
type storage struct {
	*raft.MemoryStorage
	env         *labrys.Env
	durableTerm uint64
	hardState   HardState
	current     func() Snapshot

	splitsWrites    bool
	trailingEntries uint64
}

// openStorage recovers a node's log. The function current returns a snapshot of its state machine.
func openStorage(env *labrys.Env, current func() Snapshot) *storage {
	s := &storage{MemoryStorage: raft.NewMemoryStorage(), env: env, hardState: held(&pb.HardState{}), current: current}
	// The initial voters start from the same snapshot, as the library recommends. Others start empty.
	if slices.Contains(env.Voters, env.ID) {
		initial := held(&pb.SnapshotMetadata{Index: set[uint64](1), Term: set[uint64](1), ConfState: held(&pb.ConfState{Voters: env.Voters})})
		s.update(held(&pb.Snapshot{Metadata: initial}), held(&pb.HardState{Term: set[uint64](1), Commit: set[uint64](1)}), nil)
	}
	for _, record := range env.RecoverRecords(logFile) {
		s.update(decodeRecord(record))
	}
	// An entry may be applied and compacted before the commit index that covers it is saved.
	s.hardState.Commit = set(max(get(s.hardState.Commit), s.snapshotIndex()))
	check(s.SetHardState(s.hardState))
	s.durableTerm = get(s.hardState.Term)
	return s
}

// Snapshot returns the stored snapshot, none yet, or a fresh one as etcd does. A follower needs the
// last in the end, because it rejects a snapshot from before it became a member.
func (s *storage) Snapshot() (Snapshot, error) {
	switch s.env.Rand.Intn(8) {
	case 0, 1, 2:
		return s.MemoryStorage.Snapshot()
	case 3:
		return held(&pb.Snapshot{}), raft.ErrSnapshotTemporarilyUnavailable
	}
	return s.current(), nil
}

func (s *storage) update(snapshot Snapshot, hardState HardState, entries []Entry) {
	if !raft.IsEmptySnap(snapshot) {
		check(s.ApplySnapshot(snapshot))
	}
	if !raft.IsEmptyHardState(hardState) {
		s.hardState = hardState
		check(s.SetHardState(hardState))
	}
	check(s.Append(entries))
}

// save writes a Ready, and returns whether the library requires a sync.
func (s *storage) save(ready raft.Ready) bool {
	previous := s.hardState
	s.update(ready.Snapshot, ready.HardState, ready.Entries)
	hasSnapshot := !raft.IsEmptySnap(ready.Snapshot)
	if hasSnapshot {
		s.env.Replace(logFile, encodeRecord(ready.Snapshot, s.hardState, ready.Entries))
	} else if len(ready.Entries) > 0 || !raft.IsEmptyHardState(ready.HardState) {
		entries := ready.Entries
		for ; s.splitsWrites && len(entries) > 0; entries = entries[1:] {
			s.env.Append(logFile, encodeRecord(held(&pb.Snapshot{}), previous, entries[:1]))
		}
		s.env.Append(logFile, encodeRecord(held(&pb.Snapshot{}), s.hardState, entries))
	}
	return ready.MustSync || hasSnapshot
}

// synced reports that everything that was saved is durable.
func (s *storage) synced() {
	term, err := s.Term(s.lastIndex())
	check(err)
	s.durableTerm = get(s.hardState.Term)
	s.env.ReportDurable(s.lastIndex(), term)
}

// compact replaces the entries that a snapshot covers. It needs no sync: the old log is valid too.
func (s *storage) compact(snapshot Snapshot) {
	_, err := s.CreateSnapshot(get(snapshot.Metadata.Index), pointer(snapshot.Metadata.ConfState), snapshot.Data)
	check(err)
	index := get(snapshot.Metadata.Index)
	if err := s.Compact(index - min(index, s.trailingEntries)); err != raft.ErrCompacted {
		check(err)
	}
	s.env.Replace(logFile, encodeRecord(snapshot, s.hardState, s.entries()))
}

func (s *storage) snapshotIndex() uint64 {
	snapshot, err := s.MemoryStorage.Snapshot()
	check(err)
	return get(snapshot.Metadata.Index)
}

func (s *storage) lastIndex() uint64 {
	last, err := s.LastIndex()
	check(err)
	return last
}

// entries returns all entries after the snapshot.
func (s *storage) entries() []Entry {
	if s.lastIndex() == s.snapshotIndex() {
		return nil
	}
	entries, err := s.Entries(s.snapshotIndex()+1, s.lastIndex()+1, math.MaxUint64)
	check(err)
	return entries
}

func encodeRecord(snapshot Snapshot, hardState HardState, entries []Entry) []byte {
	fields := labrys.AppendRecord(labrys.AppendRecord(nil, marshal(snapshot)), marshal(hardState))
	for i := range entries {
		fields = labrys.AppendRecord(fields, marshal(entries[i]))
	}
	return labrys.AppendRecord(nil, fields)
}

func decodeRecord(record []byte) (snapshot Snapshot, hardState HardState, entries []Entry) {
	fields, _ := labrys.SplitRecords(record)
	for _, field := range fields[2:] {
		entries = append(entries, unmarshal[pb.Entry](field))
	}
	return unmarshal[pb.Snapshot](fields[0]), unmarshal[pb.HardState](fields[1]), entries
}
