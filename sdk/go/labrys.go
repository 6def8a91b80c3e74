package labrys

import (
	"math/rand"
	"strings"
	"time"

	"labrys.invalid/labrys/labrys-go/internal/wire"
)

// Node is a simulated node, from one start to the next crash. It must be deterministic: no
// goroutines, system clocks, real files, global state or unseeded randomness, and no outputs that
// depend on the iteration order of a map.
//
// A panic crashes the node.
type Node interface {
	// OnMessage handles a message, which may be late, duplicated or reordered.
	OnMessage(from uint64, data []byte)
	// OnTimer handles the expiry of a timer.
	OnTimer(id int)
	// OnRequest handles "get KEY", "put KEY VALUE" or "cas KEY OLD NEW". A request is delivered at
	// most once, and its ID is unique in the run. Reply, now or in a later call, with Env.OK, Env.Fail,
	// Env.Redirect or Env.Unknown.
	OnRequest(id uint64, command string)
}

// SyncHandler is implemented by a node that calls [Env.Sync]. It gets the ID of each completed sync.
type SyncHandler interface{ OnSynced(id uint64) }

// MembersHandler is implemented by a node with the feature "members". The node replies OK once
// exactly these voters are committed. The request is repeated until then. There are learners only
// with the feature "learners".
type MembersHandler interface {
	OnMembers(id uint64, voters, learners []uint64)
}

// CampaignHandler is implemented by a node with the feature "campaign". The node starts an election,
// and replies as to a request.
type CampaignHandler interface{ OnCampaign(id uint64) }

// ConnectionHandler is implemented by a node that calls Env.Via. A connection is complete if the node
// has closed it and all its messages have arrived. Otherwise it was refused, or has broken.
type ConnectionHandler interface {
	OnClosed(connection uint64, isComplete bool)
}

// TransferHandler is implemented by a node with the feature "transfer". The node starts to hand its
// leadership to the target, and replies as to a request.
type TransferHandler interface{ OnTransfer(id, target uint64) }

// SnapshotHandler is implemented by a node with the feature "snapshot". The node takes a snapshot,
// compacts its log, and replies as to a request.
type SnapshotHandler interface{ OnSnapshot(id uint64) }

// Env is a node's only connection to the outside. The simulator performs its calls in order, and
// may crash the node between any two. Nothing waits for the disk unless the node calls Fsync.
type Env struct {
	ID       uint64            // the number of this node, from 1
	Now      time.Duration     // its monotonic clock
	Rand     *rand.Rand        // its only source of randomness
	Voters   []uint64          // the initial voters of the cluster
	Settings map[string]string // the settings of the system file
	Files    map[string][]byte // the contents of its disk at the start

	node Node
	out  *wire.Output
}

// UnknownIndex is the Index of a request that names no entry.
const UnknownIndex = ^uint64(0)

// Summary describes a message in terms of the Raft paper, for the feature "messages".
type Summary struct {
	// Kind is "prevote-", "vote-", "append-" or "snapshot-" followed by "request" or "response";
	// "timeout-now"; or empty for any other message.
	Kind string
	Term uint64
	// In a request, Index and LogTerm are the candidate's last entry, the entry before the new ones,
	// or the snapshot's last entry. In an accepted append, Index is the last matching entry.
	Index, LogTerm uint64
	// OK is whether a response grants the vote or accepts the entries.
	OK bool
}

// Send sends a message, which may be lost, duplicated or reordered. The summary may be empty.
func (e *Env) Send(to uint64, data []byte, summary Summary) {
	e.out.Begin("send").Number(to).Data(data)
	if summary.Kind != "" {
		ok := uint64(0)
		if summary.OK {
			ok = 1
		}
		e.out.Text(summary.Kind).Number(summary.Term).Signed(int64(summary.Index)).Number(summary.LogTerm, ok)
	}
}

// Via puts the next message on a connection, whose messages arrive in order and at most once. After
// one is lost, no other arrives; see ConnectionHandler.
func (e *Env) Via(connection uint64) { e.out.Begin("via").Number(connection) }

// CloseConnection asks for a call of OnClosed when all messages of a connection have arrived.
func (e *Env) CloseConnection(connection uint64) { e.out.Begin("close").Number(connection) }

// OK replies that a request succeeded. The result may be empty; see Store.Apply.
func (e *Env) OK(id uint64, result string) { e.out.Begin("ok").Number(id).Text(result) }

// Fail replies that a request has not taken effect and never will.
func (e *Env) Fail(id uint64, reason string) { e.out.Begin("fail").Number(id).Text(reason) }

// Redirect is like Fail, for a node that is not the leader. The leader is 0 if it is unknown.
func (e *Env) Redirect(id, leader uint64) { e.out.Begin("redirect").Number(id, leader) }

// Unknown replies that a request may take effect. Not replying means the same.
func (e *Env) Unknown(id uint64, reason string) { e.out.Begin("unknown").Number(id).Text(reason) }

// SetTimer starts or restarts a one-shot timer. Its ID must not be negative.
func (e *Env) SetTimer(id int, delay time.Duration) {
	if delay < 0 {
		delay = 0
	}
	e.out.Begin("timer").Number(uint64(id), uint64(delay))
}

// CancelTimer cancels a timer.
func (e *Env) CancelTimer(id int) { e.out.Begin("cancel").Number(uint64(id)) }

// Append appends to a file, which it creates if necessary. Until it is synced, a power loss may keep
// any prefix of the data; see [AppendRecord].
func (e *Env) Append(file string, data []byte) { e.out.Begin("append").Text(file).Data(data) }

// Replace replaces a file atomically. It is durable only after a sync.
func (e *Env) Replace(file string, data []byte) { e.out.Begin("replace").Text(file).Data(data) }

// Delete deletes a file.
func (e *Env) Delete(file string) { e.out.Begin("delete").Text(file) }

// Sync starts to sync all earlier writes. The node keeps running; see SyncHandler.
func (e *Env) Sync(id uint64) { e.out.Begin("sync").Number(id) }

// Fsync syncs all earlier writes. Later outputs and inputs wait until they are durable.
func (e *Env) Fsync() { e.out.Begin("fsync") }

// SyncFile is like Sync, but covers only one file, as on a real disk.
func (e *Env) SyncFile(id uint64, file string) { e.out.Begin("sync").Number(id).Text(file) }

// FsyncFile is like Fsync, but covers only one file.
func (e *Env) FsyncFile(file string) { e.out.Begin("fsync").Text(file) }

// Print adds a line to the trace.
func (e *Env) Print(text string) { e.out.Begin("print").Text(text) }

// ReportInjectedError says that the adapter has made a call of its library fail on purpose. Like any
// fault, this restarts the time within which the cluster must make progress.
func (e *Env) ReportInjectedError() { e.out.Begin("injected-error") }

// Abort ends the run without a verdict, for an error that is not a bug in the system under test, such
// as an invalid setting. It returns, and takes effect at the end of the step.
func (e *Env) Abort(reason string) { e.out.Begin("abort").Text(reason) }

// ReportState reports a change of any of these values (feature "state"). The vote is 0 for none and
// -1 for unknown. The role is "follower", "precandidate", "candidate" or "leader".
func (e *Env) ReportState(term uint64, vote int, role string, commit uint64) {
	e.out.Begin("state").Number(term).Signed(int64(vote)).Text(role).Number(commit)
}

// ReportRole is like ReportState, for a node whose vote and commit index can't be observed.
func (e *Env) ReportRole(term uint64, role string) {
	e.out.Begin("state").Number(term).Signed(-1).Text(role).Signed(-1)
}

// ReportSource names the code that causes the outputs up to the next message, for findings.
func (e *Env) ReportSource(source string) { e.out.Begin("source").Text(source) }

// ReportFields describes the payload of the next message, for reports.
func (e *Env) ReportFields(fields string) { e.out.Begin("fields").Text(fields) }

// ReportCause attributes the following outputs to the nth message or client request that the node has
// received since it started, or to none if n is 0. It is only needed if handlers may run in a later step.
func (e *Env) ReportCause(n uint64) { e.out.Begin("cause").Number(n) }

// ReportEstimate reports a guessed event, such as "truncate 5". It never causes a finding.
func (e *Env) ReportEstimate(event string) { e.out.Begin("estimate").Text(event) }

// ReportEntry reports a new entry, durable or not, which replaces all entries from its index on
// (feature "log"). Indexes start at 1. Use the same [Hash] of its contents as for [Env.ReportApply].
func (e *Env) ReportEntry(index, term, hash uint64) { e.out.Begin("entry").Number(index, term, hash) }

// ReportTruncate reports that the entries from this index on were removed (feature "log").
func (e *Env) ReportTruncate(index uint64) { e.out.Begin("truncate").Number(index) }

// ReportSnapshot reports that a snapshot replaced the log up to this entry (feature "log").
func (e *Env) ReportSnapshot(index, term uint64) { e.out.Begin("snapshot").Number(index, term) }

// ReportDurable reports that the log is durable up to this entry (feature "durable").
func (e *Env) ReportDurable(index, term uint64) { e.out.Begin("durable").Number(index, term) }

// ReportApply reports an applied entry, with or without a command (feature "apply").
func (e *Env) ReportApply(index, hash uint64) { e.out.Begin("apply").Number(index, hash) }

// ReportRestore reports that the state machine was restored from a snapshot (feature "apply").
func (e *Env) ReportRestore(index uint64) { e.out.Begin("restore").Number(index) }

// ReportVoters reports the voters that the node counts (feature "members"). The outgoing voters are
// empty except during joint consensus.
func (e *Env) ReportVoters(voters, outgoing []uint64) {
	e.out.Begin("voters").List(voters).List(outgoing)
}

// ReportConfig reports that the entry just reported changes the configuration (features
// "config-at-..."). The lists are empty if it holds only the difference.
func (e *Env) ReportConfig(index uint64, voters, outgoing []uint64) {
	e.out.Begin("config").Number(index).List(voters).List(outgoing)
}

// ReportDigest reports the hash of the state machine after an entry.
func (e *Env) ReportDigest(index, hash uint64) { e.out.Begin("digest").Number(index, hash) }

// ReportRead reports that a linearizable read is being served from the state machine.
func (e *Env) ReportRead(id uint64) { e.out.Begin("read").Number(id) }

// ReportReadAt is like ReportRead, for a read that had to wait until its read index was applied.
func (e *Env) ReportReadAt(id, index uint64) { e.out.Begin("read").Number(id, index) }

// ReportExecute reports that an entry executed a deduplicated command.
func (e *Env) ReportExecute(session, sequence, index uint64) {
	e.out.Begin("execute").Number(session, sequence, index)
}

// ReportViolation reports that a rule of your own implementation is violated.
func (e *Env) ReportViolation(property, evidence string) {
	e.out.Begin("violation").Text(strings.ReplaceAll(property, " ", "_")).Text(evidence)
}
