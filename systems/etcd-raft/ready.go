package main

import (
	"encoding/binary"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// write is an update of the storage, and what must wait until it is durable.
type write struct {
	update raft.Ready
	then   func()
}

// process handles everything that the library has ready, in the order that it documents.
func (n *node) process() {
	n.observe()
	for !n.isBusy && (n.writeMode == asyncWrites || len(n.writes) == 0) {
		if !n.raw.HasReady() {
			n.checkReady(raft.Ready{}) // No change may be left.
			break
		}
		ready := n.raw.Ready()
		n.checkReady(ready)
		n.readable = append(n.readable, ready.ReadStates...)
		if n.writeMode == asyncWrites {
			n.dispatch(ready)
		} else {
			n.handle(ready)
		}
	}
	n.serveReads()
	if n.applied >= n.snapshotIndex+n.snapshotEntries {
		n.compact()
	}
}

// handle writes a Ready, then sends and applies it, and then advances.
func (n *node) handle(ready raft.Ready) {
	messages := ready.Messages
	// A leader may write in parallel with its followers (§10.2.1 of the Raft dissertation).
	if n.sendBeforeSync || n.parallelWrite && n.isLeader() {
		n.send(messages...)
		messages = nil
	}
	n.enqueue(write{ready, func() {
		n.send(messages...)
		n.apply(ready.CommittedEntries)
		n.raw.Advance(ready)
		n.observe()
	}})
}

// dispatch passes the messages of AsyncStorageWrites to the disk, the state machine and the network.
func (n *node) dispatch(ready raft.Ready) {
	for _, message := range ready.Messages {
		switch get(message.To) {
		case raft.LocalAppendThread:
			update := requestedUpdate(message)
			update.MustSync = ready.MustSync && !n.sendBeforeSync
			n.enqueue(write{update, func() { n.send(message.Responses...) }})
		case raft.LocalApplyThread:
			if n.applies = append(n.applies, message); len(n.applies) == 1 {
				n.scheduleApply()
			}
		default:
			n.send(message)
		}
	}
}

// requestedUpdate returns what a MsgStorageAppend asks to store.
func requestedUpdate(m Message) raft.Ready {
	update := raft.Ready{HardState: held(&pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}), Entries: m.Entries}
	if m.Snapshot != nil {
		update.Snapshot = held(m.Snapshot)
	}
	return update
}

func (n *node) enqueue(w write) {
	if n.writes = append(n.writes, w); len(n.writes) == 1 {
		n.startWrite()
	}
}

func (n *node) startWrite() {
	switch mustSync := n.storage.save(n.writes[0].update); {
	case !mustSync:
		n.finishWrite()
	case n.writeMode == blockingWrites:
		n.env.Fsync()
		n.storage.synced()
		n.finishWrite()
	default:
		n.env.Sync(0)
	}
}

func (n *node) OnSynced(uint64) {
	n.storage.synced()
	n.finishWrite()
	n.process()
}

func (n *node) finishWrite() {
	if snapshot := n.writes[0].update.Snapshot; !raft.IsEmptySnap(snapshot) {
		n.applyQueued()
		n.restore(snapshot)
	}
	n.writes[0].then()
	if n.writes = n.writes[1:]; len(n.writes) > 0 {
		n.startWrite()
	}
}

// scheduleApply makes one batch in ten slow, but no further one until the node has caught up: with
// small batches, the delays would add up to more than the recovery bound. A follower is often slow
// to change its configuration, so that the leader gets further changes ahead.
func (n *node) scheduleApply() {
	const maxBacklog, maxSlowChanges = 8, 2
	batch, delay := n.applies[0].Entries, n.upTo(n.applyDelay)
	last := get(batch[len(batch)-1].Index)
	isBehind := n.state.Commit > last+maxBacklog
	if !isBehind {
		n.slowChanges = 0
	}
	if !n.isLeader() && n.slowChanges < maxSlowChanges && slices.ContainsFunc(batch, isConfChange) && n.env.Rand.Intn(2) == 0 {
		n.slowChanges++
		delay = n.applyDelay
	} else if n.env.Rand.Intn(10) > 0 || isBehind || n.isCatchingUp {
		delay /= 100
		n.isCatchingUp = n.isCatchingUp && n.state.Commit > last
	} else {
		n.isCatchingUp = true
	}
	n.env.SetTimer(applyTimer, delay)
}

func (n *node) applyQueued() {
	for _, message := range n.applies {
		n.apply(message.Entries)
		n.send(message.Responses...)
	}
	n.applies = nil
}

func (n *node) apply(entries []Entry) {
	for _, entry := range entries {
		n.env.ReportApply(get(entry.Index), hashEntry(entry))
		if isConfChange(entry) {
			n.applyConfChange(entry)
		} else if len(entry.Data) > 0 {
			id, result := binary.BigEndian.Uint64(entry.Data), ""
			if command := strings.TrimRight(string(entry.Data[8:]), " "); command != "" {
				result = n.store.Apply(command)
			}
			if done, ok := n.proposals[id]; ok {
				delete(n.proposals, id)
				done(result)
			}
		}
		// ApplyConfChange may ask for a snapshot, which still has the previous configuration.
		n.applied, n.appliedTerm = get(entry.Index), get(entry.Term)
	}
	if len(entries) > 0 {
		n.env.ReportDigest(n.applied, n.store.Digest())
	}
}

func (n *node) serveReads() {
	var waiting []raft.ReadState
	for _, state := range n.readable {
		id := binary.BigEndian.Uint64(state.RequestCtx)
		if state.Index > n.applied {
			waiting = append(waiting, state)
		} else if read, ok := n.reads[id]; ok {
			delete(n.reads, id)
			n.env.ReportReadAt(id, state.Index)
			n.env.OK(id, n.store.Apply(read.command))
		}
	}
	n.readable = waiting
}

// snapshot returns the current state machine.
func (n *node) snapshot() Snapshot {
	return held(&pb.Snapshot{
		Data:     n.store.Snapshot(),
		Metadata: held(&pb.SnapshotMetadata{Index: set(n.applied), Term: set(n.appliedTerm), ConfState: n.config}),
	})
}

func (n *node) restore(snapshot Snapshot) {
	n.store.Restore(snapshot.Data)
	n.config, n.applied, n.appliedTerm = snapshot.Metadata.ConfState, get(snapshot.Metadata.Index), get(snapshot.Metadata.Term)
	n.env.ReportRestore(n.applied)
}

func (n *node) compact() {
	if n.applied > n.snapshotIndex {
		snapshot := n.snapshot()
		n.reportSnapshot(snapshot)
		n.storage.compact(snapshot)
	}
}
