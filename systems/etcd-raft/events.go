package main

import (
	"reflect"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"labrys.invalid/labrys/labrys-go"
)

var roles = map[raft.StateType]string{
	raft.StateFollower:     "follower",
	raft.StatePreCandidate: "precandidate",
	raft.StateCandidate:    "candidate",
	raft.StateLeader:       "leader",
}

// observed is what the node has reported. A Ready comes too late for that, as it may cover several
// steps, so the library's unstable log is read by reflection.
type observed struct {
	unstableSnapshot **pb.Snapshot
	unstableEntries  *[]Entry
	// The library draws its election timeout from a generator that cannot be seeded. Each tick
	// overwrites the result with a value from the same range.
	libraryTimeout *int
	// The configuration in Status always has AutoLeave unset.
	tracker *tracker.ProgressTracker

	state         state
	snapshotIndex uint64
	// The terms of the entries after the snapshot.
	terms []uint64
}

type state struct {
	Term, Vote, Commit uint64
	raft.SoftState
}

func (n *node) watch() {
	n.unstableSnapshot = field[*pb.Snapshot](n.raw, "raft", "raftLog", "unstable", "snapshot")
	n.unstableEntries = field[[]Entry](n.raw, "raft", "raftLog", "unstable", "entries")
	n.libraryTimeout = field[int](n.raw, "raft", "randomizedElectionTimeout")
	n.tracker = field[tracker.ProgressTracker](n.raw, "raft", "trk")
	n.reportVoters()
	n.checkConfig(n.usedConfig(), n.config, "its stored snapshot")
}

// field returns the address of an unexported field. It panics if the field or its type has changed.
func field[T any](root any, path ...string) *T {
	value := reflect.ValueOf(root)
	for _, name := range path {
		if value = reflect.Indirect(value).FieldByName(name); !value.IsValid() {
			panic("the library has no field " + name)
		}
	}
	return reflect.NewAt(value.Type(), value.Addr().UnsafePointer()).Interface().(*T)
}

// observe reports what has changed. It follows every call that may change the library's state.
func (n *node) observe() {
	if snapshot := *n.unstableSnapshot; snapshot != nil && get(snapshot.Metadata.Index) > n.snapshotIndex {
		n.reportSnapshot(held(snapshot))
		// The library has discarded its whole log, even if that contained the snapshot's last entry.
		n.terms = nil
		n.env.ReportTruncate(n.snapshotIndex + 1)
		n.newSnapshot, n.newEntries = n.lastSnapshot, nil
		n.reportVoters()
		n.checkConfig(n.usedConfig(), snapshot.Metadata.ConfState, "its new snapshot")
	}
	n.reportEntries(*n.unstableEntries)

	status := n.raw.BasicStatus()
	n.reportState(status)
	n.checkStatus(status)
}

func (n *node) reportState(status raft.BasicStatus) {
	before := n.state
	n.state = state{get(status.Term), get(status.Vote), get(status.Commit), status.SoftState}
	if isFirst := n.electionTimeout == 0; isFirst || n.state.Term != before.Term || n.state.RaftState != before.RaftState {
		n.electionTimeout = electionTicks + n.env.Rand.Intn(electionTicks)
	} else if n.state.Vote == before.Vote && n.state.Commit == before.Commit {
		return
	}
	vote := int(n.state.Vote)
	if n.writeMode == asyncWrites {
		// A candidate asks for votes before it has cast its own, so only messages show what binds it.
		vote = -1
	}
	n.env.ReportState(n.state.Term, vote, roles[n.state.RaftState], n.state.Commit)
}

func (n *node) reportSnapshot(snapshot Snapshot) {
	index := get(snapshot.Metadata.Index)
	n.terms, n.snapshotIndex = n.terms[min(len(n.terms), int(index-n.snapshotIndex)):], index
	n.env.ReportSnapshot(index, get(snapshot.Metadata.Term))
}

// reportEntries reports those entries at the end of the log that are new.
func (n *node) reportEntries(entries []Entry) {
	for i, entry := range entries {
		offset := min(len(n.terms), int(get(entry.Index)-n.snapshotIndex-1))
		isShortened := i == len(entries)-1 && offset < len(n.terms)-1
		if offset < 0 || offset < len(n.terms) && n.terms[offset] == get(entry.Term) && !isShortened {
			continue
		}
		n.terms = append(n.terms[:offset], get(entry.Term))
		id := entryID{get(entry.Index), get(entry.Term), hashEntry(entry)}
		n.noteEntry(id)
		n.env.ReportEntry(id.Index, id.Term, id.Hash)
		if isConfChange(entry) {
			n.env.ReportConfig(get(entry.Index), nil, nil)
		}
	}
}

func (n *node) reportVoters() {
	voters := n.raw.Status().Config.Voters
	n.env.ReportVoters(voters[0].Slice(), voters[1].Slice())
}

func (n *node) usedConfig() ConfState { return n.tracker.ConfState() }

func hashEntry(entry Entry) uint64 { return labrys.Hash(entry.Data) + uint64(get(entry.Type)) }
