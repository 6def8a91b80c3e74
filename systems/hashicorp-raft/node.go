// A key/value store on hashicorp/raft. See docs/how-to/write-an-adapter.md.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"labrys.invalid/labrys/labrys-go"
	"labrys.invalid/labrys/labrys-go/goroutines"
)

const timeout, enqueueTimeout = 500 * time.Millisecond, time.Second

// The size of the largest cluster that Labrys runs.
const maxNodes = 15

// node is the library's state machine, stores and transport. It is guarded by the lock of its
// process, which it never holds during a call into the library that may be delayed.
type node struct {
	*goroutines.Process
	raft *raft.Raft
	disk
	observed
	contract

	calls       chan raft.RPC
	onHeartbeat func(raft.RPC)
	// The consecutive failures to replicate to each peer.
	failedCalls [maxNodes + 1]int

	store   labrys.Store
	applied uint64
	// The index of the last entry that has reached the FSM.
	lastCommand uint64
	// The last term in which this node has applied a barrier as the leader.
	barrierTerm uint64

	changingMembers sync.Mutex
}

func main() {
	goroutines.Serve("state log apply durable messages members learners config-at-append transfer snapshot read-index always-replies", start)
}

func start(p *goroutines.Process) goroutines.Service {
	n := &node{Process: p, calls: make(chan raft.RPC)}
	p.UsesConnections = p.Settings["failed-calls"] == "refused"
	config := raft.DefaultConfig()
	config.LocalID = serverID(p.ID)
	config.LogOutput, config.LogLevel = logWriter{p}, p.Settings["log-level"]
	config.ShutdownOnRemove = false
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	config.CommitTimeout, config.SnapshotInterval = 200*time.Millisecond, time.Second
	config.MaxAppendEntries = int(parseNumber(p.Settings["max-append-entries"]))
	config.SnapshotThreshold = parseNumber(p.Settings["snapshot-threshold"])
	config.BatchApplyCh = p.Settings["batch-apply"] == "true"
	n.errorsLeft = parseNumber(p.Settings["storage-errors"])
	n.snapshotErrorsLeft = parseNumber(p.Settings["snapshot-errors"])
	config.TrailingLogs = parseNumber(p.Settings["trailing-logs"])
	if reads := p.Settings["reads"]; reads != "log" && reads != "verify-leader" {
		panic(fmt.Sprintf("the setting reads must be log or verify-leader, not %q", reads))
	}
	if transport, isSupported := any(n).(preVoter); isSupported {
		transport.configurePreVote(config)
	} else if filepath.IsAbs(p.Settings["library"]) && p.Settings["pre-vote"] == "true" {
		// Hunts would expect it to tolerate partial partitions.
		panic("this working tree has no pre-vote; add --set pre-vote=false")
	}
	n.recoverDisk(config)
	var machine raft.FSM = n
	if p.Settings["batching-fsm"] == "true" {
		machine = batchingMachine{n}
	}
	var logs raft.LogStore = n
	if size := parseNumber(p.Settings["log-cache"]); size > 0 {
		logs = must(raft.NewLogCache(int(size), n))
	}
	library, err := raft.NewRaft(config, machine, logs, n, n, n)
	if err != nil {
		fatal(err)
	}
	n.Do(func() { n.watch(library) })
	// A filter runs synchronously, so no change of role is missed.
	library.RegisterObserver(raft.NewObserver(nil, false, func(*raft.Observation) bool {
		n.Do(n.report)
		return false
	}))
	return n
}

func (n *node) OnRequest(id uint64, command string) {
	if labrys.IsRead(command) && n.Settings["reads"] == "verify-leader" {
		err := n.verifyLeader()
		n.reply(id, err, func() string {
			// Only the leader replies, so no client can know of an entry that it has yet to apply.
			if n.applied >= n.state.commit {
				n.ReportRead(id)
			}
			return n.store.Apply(command)
		})
		return
	}
	data := []byte(fmt.Sprint(id, " ", command))
	future := n.raft.ApplyLog(raft.Log{Data: data, Extensions: n.extensions(data)}, enqueueTimeout)
	err := future.Error()
	n.requireUnlocked(n.checkRefusal(data, err))
	n.reply(id, err, func() string {
		r, isResponse := future.Response().(response)
		if !isResponse {
			fatal(errors.New("a command has succeeded without the response of the FSM"))
		}
		n.require(n.checkResponse(data, future.Index(), r))
		return r.result
	})
}

// extensions returns the Extensions with which a command is submitted.
func (n *node) extensions(command []byte) []byte {
	if n.Settings["extensions"] != "true" {
		return nil
	}
	id, _, _ := bytes.Cut(command, []byte(" "))
	return id
}

func (n *node) barrier() error {
	future := n.raft.Barrier(enqueueTimeout)
	err := future.Error()
	if indexed, hasIndex := future.(raft.IndexFuture); hasIndex && err == nil {
		n.requireUnlocked(n.checkBarrier(indexed.Index()))
	}
	return err
}

// awaitChange waits for the result of a membership change.
func (n *node) awaitChange(c change, future raft.IndexFuture) error {
	err := future.Error()
	if err == nil {
		n.requireUnlocked(n.checkChange(c, future.Index()))
	}
	return err
}

// verifyLeader prepares a read as Consul does: one barrier in each term, and VerifyLeader for each read.
func (n *node) verifyLeader() error {
	term := n.currentTerm()
	if n.barrierTerm != term {
		if err := n.barrier(); err != nil {
			return err
		}
		n.barrierTerm = term
	}
	if err := n.raft.VerifyLeader().Error(); err != nil || n.currentTerm() == term {
		return err
	}
	return raft.ErrNotLeader
}

// OnMembers changes one server at a time. The barriers keep a deposed leader from acting on
// an outdated configuration.
func (n *node) OnMembers(id uint64, voters, learners []uint64) {
	// Otherwise, an earlier request could undo this one.
	if !n.changingMembers.TryLock() {
		n.Do(func() { n.Fail(id, "another change is in progress") })
		return
	}
	defer n.changingMembers.Unlock()
	if n.Settings["extra-calls"] == "true" {
		n.makeInvalidChanges()
	}
	if n.Settings["serial-changes"] == "false" {
		n.submitChanges(voters, learners)
	}
	err := n.barrier()
	for err == nil {
		current, nonvoters := n.latestVoters(), n.latestServers(raft.Nonvoter)
		all := append(nonvoters, current...)
		if added := firstMissing(voters, current); added != 0 {
			err = n.awaitChange(change{added, addition}, n.raft.AddVoter(serverID(added), address(added), 0, enqueueTimeout))
		} else if added := firstMissing(learners, all); added != 0 {
			err = n.awaitChange(change{added, nonvoterAddition}, n.raft.AddNonvoter(serverID(added), address(added), 0, enqueueTimeout))
		} else if demoted := firstMissing(learners, nonvoters); demoted != 0 {
			err = n.awaitChange(change{demoted, demotion}, n.raft.DemoteVoter(serverID(demoted), 0, enqueueTimeout))
		} else if removed := firstMissing(all, append(learners, voters...)); removed != 0 {
			err = n.awaitChange(change{removed, removal}, n.raft.RemoveServer(serverID(removed), 0, enqueueTimeout))
		} else if err = n.barrier(); equal(current, n.latestVoters()) {
			break
		}
	}
	n.reply(id, err, noResult)
}

// makeInvalidChanges requests changes that the library must refuse in every role.
func (n *node) makeInvalidChanges() {
	self := raft.Server{ID: serverID(n.ID), Address: address(n.ID)}
	if contains(n.Voters, n.ID) && n.raft.BootstrapCluster(raft.Configuration{Servers: []raft.Server{self}}).Error() == nil {
		fatal(errors.New("a node was bootstrapped twice"))
	}
	if n.raft.RemoveServer(self.ID, math.MaxUint64, enqueueTimeout).Error() == nil {
		fatal(errors.New("a change has succeeded despite a wrong previous index"))
	}
}

// submitChanges requests all additions or all removals at once, which the library must perform one at a time.
// The caller repeats those that fail.
func (n *node) submitChanges(voters, learners []uint64) {
	var changes []change
	var futures []raft.IndexFuture
	current := n.latestVoters()
	for _, id := range voters {
		if !contains(current, id) {
			changes = append(changes, change{id, addition})
			futures = append(futures, n.raft.AddVoter(serverID(id), address(id), 0, enqueueTimeout))
		}
	}
	if len(futures) > 0 {
		// If an addition failed, a removal could leave fewer voters than any request has asked for.
		current = nil
	}
	for _, id := range current {
		if contains(learners, id) {
			changes = append(changes, change{id, demotion})
			futures = append(futures, n.raft.DemoteVoter(serverID(id), 0, enqueueTimeout))
		} else if !contains(voters, id) {
			changes = append(changes, change{id, removal})
			futures = append(futures, n.raft.RemoveServer(serverID(id), 0, enqueueTimeout))
		}
	}
	for i, future := range futures {
		_ = n.awaitChange(changes[i], future)
	}
}

func (n *node) OnTransfer(id, target uint64) {
	var err error
	for attempts := parseNumber(n.Settings["transfer-attempts"]); attempts > 0; attempts-- {
		if err = n.raft.LeadershipTransferToServer(serverID(target), address(target)).Error(); err == nil {
			break
		}
	}
	n.reply(id, err, noResult)
}

func (n *node) OnSnapshot(id uint64) {
	hasNewState := n.lastCommand > n.snapshotIndex()
	err := n.raft.Snapshot().Error()
	if err == raft.ErrNothingNewToSnapshot {
		if hasNewState {
			fatal(err)
		}
		err = nil
	}
	n.reply(id, err, noResult)
}

func noResult() string { return "" }

func (n *node) reply(id uint64, err error, result func() string) {
	leader, _ := strconv.ParseUint(string(n.raft.Leader()), 10, 64)
	n.Lock()
	defer n.Unlock()
	n.report()
	switch err {
	case nil:
		n.OK(id, result())
	case raft.ErrNotLeader:
		n.Redirect(id, leader)
	case raft.ErrEnqueueTimeout, raft.ErrLeadershipTransferInProgress:
		n.Fail(id, err.Error())
	default:
		n.Unknown(id, err.Error())
	}
}

// The methods of raft.FSM.

func (n *node) Apply(entry *raft.Log) interface{} {
	n.Lock()
	defer n.Unlock()
	n.report()
	n.reportSkipped(entry.Index - 1)
	n.reportApplied(entry)
	n.lastCommand = entry.Index
	_, command, _ := bytes.Cut(entry.Data, []byte(" "))
	result := n.store.Apply(string(command))
	n.ReportDigest(entry.Index, n.store.Digest())
	n.require(n.checkDelivery(entry))
	return response{entry, result}
}

func (n *node) Snapshot() (raft.FSMSnapshot, error) {
	return contents{n, n.delivered, n.store.Snapshot()}, nil
}

func (n *node) Restore(source io.ReadCloser) error {
	n.Lock()
	defer n.Unlock()
	n.store.Restore(must(io.ReadAll(source)))
	n.applied = source.(raft.ReadCloserWrapper).WrappedReadCloser().(snapshotReader).index
	n.delivered = n.applied
	n.ReportRestore(n.applied)
	n.ReportDigest(n.applied, n.store.Digest())
	return nil
}

// batchingMachine is a raft.BatchingFSM.
type batchingMachine struct{ *node }

func (m batchingMachine) ApplyBatch(entries []*raft.Log) []interface{} {
	results := make([]interface{}, len(entries))
	for i, entry := range entries {
		if entry.Type != raft.LogConfiguration {
			results[i] = m.Apply(entry)
		} else {
			m.requireUnlocked(m.checkDelivery(entry))
		}
	}
	return results
}

// contents is a raft.FSMSnapshot.
type contents struct {
	node      *node
	delivered uint64
	data      []byte
}

func (c contents) Persist(sink raft.SnapshotSink) error {
	last := sink.(*snapshotSink).meta.Index
	c.node.requireUnlocked(c.node.checkCovers("State Machine Safety", "its snapshot", c.delivered, last))
	_, err := sink.Write(c.data)
	return err
}

func (contents) Release() {}

// logWriter passes the library's log to the trace, without its timestamps.
type logWriter struct{ *goroutines.Process }

func (w logWriter) Write(line []byte) (int, error) {
	_, text, _ := bytes.Cut(bytes.TrimSpace(line), []byte(" "))
	w.Do(func() { w.Print(string(text)) })
	return len(line), nil
}

func serverID(node uint64) raft.ServerID { return raft.ServerID(strconv.FormatUint(node, 10)) }

func address(node uint64) raft.ServerAddress { return raft.ServerAddress(serverID(node)) }

// firstMissing returns the first of the nodes that is not among the others, or 0.
func firstMissing(nodes, others []uint64) uint64 {
	for _, node := range nodes {
		if !contains(others, node) {
			return node
		}
	}
	return 0
}

func equal(a, b []uint64) bool { return len(a) == len(b) && firstMissing(a, b) == 0 }

func contains[T comparable](values []T, value T) bool {
	for _, other := range values {
		if other == value {
			return true
		}
	}
	return false
}

func parseNumber(text string) uint64 { return must(strconv.ParseUint(text, 10, 64)) }

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// fatal raises an error of the library, which is a finding. Any other panic here is the adapter's.
func fatal(err error) { panic(err) }
