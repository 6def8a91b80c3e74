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
	if voter, isSupported := any(n).(preVoter); isSupported {
		voter.configurePreVote(config)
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
	future := n.raft.Apply([]byte(fmt.Sprint(id, " ", command)), enqueueTimeout)
	n.reply(id, future.Error(), func() string {
		result, isResult := future.Response().(string)
		if !isResult {
			fatal(errors.New("a command has succeeded without the response of the FSM"))
		}
		return result
	})
}

// verifyLeader prepares a read as Consul does: one barrier in each term, and VerifyLeader for each read.
func (n *node) verifyLeader() error {
	term := n.currentTerm()
	if n.barrierTerm != term {
		if err := n.raft.Barrier(enqueueTimeout).Error(); err != nil {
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
	err := n.raft.Barrier(enqueueTimeout).Error()
	for err == nil {
		current, nonvoters := n.latestVoters(), n.latestServers(raft.Nonvoter)
		all := append(nonvoters, current...)
		if added := firstMissing(voters, current); added != 0 {
			err = n.raft.AddVoter(serverID(added), address(added), 0, enqueueTimeout).Error()
		} else if added := firstMissing(learners, all); added != 0 {
			err = n.raft.AddNonvoter(serverID(added), address(added), 0, enqueueTimeout).Error()
		} else if demoted := firstMissing(learners, nonvoters); demoted != 0 {
			err = n.raft.DemoteVoter(serverID(demoted), 0, enqueueTimeout).Error()
		} else if removed := firstMissing(all, append(learners, voters...)); removed != 0 {
			err = n.raft.RemoveServer(serverID(removed), 0, enqueueTimeout).Error()
		} else if err = n.raft.Barrier(enqueueTimeout).Error(); equal(current, n.latestVoters()) {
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
	var futures []raft.Future
	current := n.latestVoters()
	for _, id := range voters {
		if !contains(current, id) {
			futures = append(futures, n.raft.AddVoter(serverID(id), address(id), 0, enqueueTimeout))
		}
	}
	if len(futures) > 0 {
		// If an addition failed, a removal could leave fewer voters than any request has asked for.
		current = nil
	}
	for _, id := range current {
		if contains(learners, id) {
			futures = append(futures, n.raft.DemoteVoter(serverID(id), 0, enqueueTimeout))
		} else if !contains(voters, id) {
			futures = append(futures, n.raft.RemoveServer(serverID(id), 0, enqueueTimeout))
		}
	}
	for _, future := range futures {
		_ = future.Error()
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
	return result
}

func (n *node) Snapshot() (raft.FSMSnapshot, error) { return contents(n.store.Snapshot()), nil }

func (n *node) Restore(source io.ReadCloser) error {
	n.Lock()
	defer n.Unlock()
	n.store.Restore(must(io.ReadAll(source)))
	n.applied = source.(raft.ReadCloserWrapper).WrappedReadCloser().(snapshotReader).index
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
		}
	}
	return results
}

// contents is a raft.FSMSnapshot.
type contents []byte

func (c contents) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(c)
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
