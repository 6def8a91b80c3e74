package main

import (
	"bytes"
	"fmt"
	"math"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"labrys.invalid/labrys/labrys-go"
)

// contract is a model of what has crossed the library's API. The checks in this file compare it with
// the library's state, so that a wrong value is reported before it does harm. They have no side effects.
type contract struct {
	// The state after all Readys so far.
	handed state
	// The changes of the log since the last Ready.
	newSnapshot string
	newEntries  []entryID

	// What the messages so far have told the library.
	lastSnapshot string
	leaders      map[peerInTerm]bool
	acknowledged map[peerInTerm]uint64
	maxReadIndex uint64
}

type entryID struct{ Index, Term, Hash uint64 }

type peerInTerm struct{ peer, term uint64 }

func newContract(stored HardState) contract {
	return contract{
		handed:       state{Term: get(stored.Term), Vote: get(stored.Vote), Commit: get(stored.Commit)},
		leaders:      map[peerInTerm]bool{},
		acknowledged: map[peerInTerm]uint64{},
	}
}

func (c *contract) noteMessage(m Message) {
	switch from, kind := (peerInTerm{get(m.From), get(m.Term)}), get(m.Type); {
	case kind == pb.MsgApp || kind == pb.MsgHeartbeat:
		c.leaders[from] = true
	case kind == pb.MsgSnap:
		c.leaders[from], c.lastSnapshot = true, describeSnapshot(held(m.Snapshot))
	case kind == pb.MsgAppResp && !get(m.Reject):
		c.acknowledged[from] = max(c.acknowledged[from], get(m.Index))
	case kind == pb.MsgReadIndexResp:
		c.maxReadIndex = max(c.maxReadIndex, get(m.Index))
	}
}

func (c *contract) noteEntry(id entryID) {
	for len(c.newEntries) > 0 && c.newEntries[len(c.newEntries)-1].Index >= id.Index {
		c.newEntries = c.newEntries[:len(c.newEntries)-1]
	}
	c.newEntries = append(c.newEntries, id)
}

// checkReady checks that a Ready hands over exactly what has changed since the previous one.
func (n *node) checkReady(ready raft.Ready) {
	if n.writeMode == asyncWrites {
		n.checkUnsyncedMessages(ready.Messages)
		ready = asSynchronous(ready)
	}
	before := n.handed
	if hard := ready.HardState; !raft.IsEmptyHardState(hard) {
		n.handed.Term, n.handed.Vote, n.handed.Commit = get(hard.Term), get(hard.Vote), get(hard.Commit)
	}
	if ready.SoftState != nil {
		n.handed.SoftState = *ready.SoftState
	}
	if n.handed.SoftState != n.state.SoftState {
		n.violate("Soft State", "has handed over %+v, but is in %+v", n.handed.SoftState, n.state.SoftState)
	} else if n.handed != n.state {
		n.violate("Hard State", "has handed over %+v, but is in %+v", n.handed, n.state)
	}
	if !ready.MustSync && (len(ready.Entries) > 0 || n.handed.Term != before.Term || n.handed.Vote != before.Vote) {
		n.violate("Must Sync", "requires no sync for new entries, a new term or a new vote")
	}
	if snapshot := describeSnapshot(ready.Snapshot); snapshot != n.newSnapshot {
		n.violate("Log Handover", "hands over the snapshot {%s}, but has accepted {%s}", snapshot, n.newSnapshot)
	}
	var entries []entryID
	for _, entry := range ready.Entries {
		entries = append(entries, entryID{get(entry.Index), get(entry.Term), hashEntry(entry)})
	}
	if !slices.Equal(entries, n.newEntries) {
		n.violate("Log Handover", "hands over the entries %+v, but has appended %+v", entries, n.newEntries)
	}
	n.newSnapshot, n.newEntries = "", nil
	n.checkCommitted(ready.CommittedEntries, ready.Entries)
	for _, state := range ready.ReadStates {
		n.checkReadState(state)
	}
}

// asSynchronous replaces the work in a Ready by that in its local messages, which is what the node performs.
func asSynchronous(ready raft.Ready) raft.Ready {
	var work raft.Ready
	var committed []Entry
	for _, message := range ready.Messages {
		switch get(message.To) {
		case raft.LocalAppendThread:
			work = requestedUpdate(message)
		case raft.LocalApplyThread:
			committed = message.Entries
		}
	}
	work.CommittedEntries, work.SoftState, work.ReadStates, work.MustSync = committed, ready.SoftState, ready.ReadStates, ready.MustSync
	return work
}

func (n *node) checkUnsyncedMessages(messages []Message) {
	for _, m := range messages {
		if get(m.Type) == pb.MsgAppResp && !get(m.Reject) && get(m.Index) > 0 {
			n.violate("Log Durability", "acknowledges entry %d without waiting for its write", get(m.Index))
		} else if get(m.Type) == pb.MsgVoteResp && !get(m.Reject) {
			n.violate("Vote Durability", "votes in term %d without waiting for its write", get(m.Term))
		}
	}
}

// checkCommitted checks that entries are committed, and with asynchronous writes also durable.
func (n *node) checkCommitted(committed, unwritten []Entry) {
	limit := n.state.Commit
	if n.writeMode == asyncWrites {
		limit = min(limit, n.storage.lastIndex(), indexBefore(unwritten))
		for _, write := range n.writes {
			limit = min(limit, indexBefore(write.update.Entries))
		}
	}
	for _, entry := range committed {
		index, term := get(entry.Index), get(entry.Term)
		if offset := index - n.snapshotIndex - 1; offset >= uint64(len(n.terms)) || n.terms[offset] != term {
			n.violate("Committed Entries", "hands over entry %d of term %d to apply, which is not in its log", index, term)
		} else if index > limit {
			n.violate("Committed Entries", "hands over entry %d to apply, but may apply only up to entry %d", index, limit)
		}
	}
}

// indexBefore returns the end of the part of the log that a write leaves unchanged.
func indexBefore(entries []Entry) uint64 {
	if len(entries) == 0 {
		return math.MaxUint64
	}
	return get(entries[0].Index) - 1
}

func (n *node) checkReadState(state raft.ReadState) {
	if len(state.RequestCtx) != len(encodeID(0)) {
		n.violate("Read Index", "answers a read with the context %q, which was never requested", state.RequestCtx)
	} else if limit := max(n.state.Commit, n.maxReadIndex); state.Index > limit {
		n.violate("Read Index", "got the read index %d, but knows of no commit index above %d", state.Index, limit)
	}
}

// checkStatus checks that the library claims no more than it has been told.
func (n *node) checkStatus(status raft.BasicStatus) {
	if n.isLeader() && status.Lead != n.env.ID || !n.isLeader() && status.Lead != raft.None && !n.leaders[peerInTerm{status.Lead, n.state.Term}] {
		n.violate("Soft State", "is a %s in term %d, and names n%d as the leader, but has no message from it in that term", roles[status.RaftState], n.state.Term, status.Lead)
	}
	if status.Applied > n.applied {
		n.violate("Applied Index", "counts entry %d as applied, but has applied only entry %d", status.Applied, n.applied)
	}
	if !n.isLeader() {
		return
	}
	n.raw.WithProgress(func(id uint64, _ raft.ProgressType, progress tracker.Progress) {
		limit := n.acknowledged[peerInTerm{id, n.state.Term}]
		if id == n.env.ID {
			// The leader's own match index starts at its last entry, durable or not.
			limit = n.snapshotIndex + uint64(len(n.terms))
		}
		if progress.Match > limit || progress.Match >= progress.Next {
			n.violate("Progress", "has the match index %d and the next index %d for n%d, which has acknowledged entry %d", progress.Match, progress.Next, id, limit)
		}
	})
}

// checkProposal makes a proposal, and checks that the log grows by exactly that entry, or not at all
// after an error or on a follower. A refused configuration change becomes an empty entry.
func (n *node) checkProposal(kind pb.EntryType, data []byte, propose func() error) error {
	before := len(*n.unstableEntries)
	err := propose()
	added := (*n.unstableEntries)[before:]
	if err != nil || !n.isLeader() {
		if len(added) > 0 {
			n.violate("Proposals", "appends entry %d for a proposal that it has dropped or forwarded", get(added[0].Index))
		}
	} else if len(added) != 1 {
		n.violate("Proposals", "appends %d entries for one proposal", len(added))
	} else if entry := added[0]; get(entry.Type) != kind || !bytes.Equal(entry.Data, data) {
		if isRefused := kind != pb.EntryNormal && !isConfChange(entry) && len(entry.Data) == 0; !isRefused {
			n.violate("Proposals", "appends entry %d, which differs from the proposal", get(entry.Index))
		}
	}
	return err
}

func (n *node) violate(property, format string, values ...any) {
	n.env.ReportViolation(property, fmt.Sprintf("n%d %s", n.env.ID, fmt.Sprintf(format, values...)))
}

func describeSnapshot(snapshot Snapshot) string {
	if raft.IsEmptySnap(snapshot) {
		return ""
	}
	last := snapshot.Metadata
	return fmt.Sprintf("entry %d, term %d, hash %x, voters %s", get(last.Index), get(last.Term), labrys.Hash(snapshot.Data), describeConfig(last.ConfState))
}
