// A key/value store on the RawNode of etcd's raft library, for the simulator.
package main

import (
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"reflect"
	"strconv"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"labrys"
)

const (
	tickInterval   = 20 * time.Millisecond
	electionTicks  = 5
	heartbeatTicks = 2
)

var roles = map[raft.StateType]string{
	raft.StateFollower:     "follower",
	raft.StatePreCandidate: "precandidate",
	raft.StateCandidate:    "candidate",
	raft.StateLeader:       "leader",
}

type node struct {
	env     *labrys.Env
	raw     *raft.RawNode
	storage *storage

	parallelWrite, followerReads, sendBeforeSync bool
	snapshotEntries                              uint64

	// The state machine.
	store   labrys.Store
	config  ConfState
	applied uint64

	// The requests that wait for their entry, for their read index, and for it to be applied.
	proposals map[uint64]func(result string)
	reads     map[uint64]string
	readable  []raft.ReadState

	reported        state
	libraryTimeout  *int
	electionTimeout int
}

type state struct {
	Term, Vote, Commit uint64
	raft.SoftState
}

func main() {
	raft.SetLogger(quietLogger{&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})
	labrys.Serve("state log apply durable messages members transfer snapshot", start)
}

func start(env *labrys.Env) labrys.Node {
	n := &node{
		env:             env,
		parallelWrite:   boolSetting(env, "parallel-write"),
		followerReads:   boolSetting(env, "follower-reads"),
		sendBeforeSync:  boolSetting(env, "send-before-sync"),
		snapshotEntries: numberSetting(env, "snapshot-entries"),
		proposals:       map[uint64]func(string){},
		reads:           map[uint64]string{},
	}
	n.storage = openStorage(env, n.snapshot)
	snapshot, err := n.storage.MemoryStorage.Snapshot()
	check(err)
	n.reportLog(snapshot, n.storage.entries())
	n.restore(snapshot)
	n.startRaft()
	env.SetTimer(0, 1+time.Duration(env.Rand.Int63n(int64(tickInterval))))
	n.process()
	return n
}

func (n *node) startRaft() {
	raw, err := raft.NewRawNode(&raft.Config{
		ID:              n.env.ID,
		ElectionTick:    electionTicks,
		HeartbeatTick:   heartbeatTicks,
		Storage:         n.storage,
		Applied:         n.applied,
		MaxSizePerMsg:   numberSetting(n.env, "max-message-size"),
		MaxInflightMsgs: int(numberSetting(n.env, "max-inflight")),
		CheckQuorum:     boolSetting(n.env, "check-quorum"),
		PreVote:         boolSetting(n.env, "pre-vote"),
		// The network may duplicate a forwarded proposal, and this store has no client sessions.
		DisableProposalForwarding: true,
	})
	check(err)
	n.raw = raw
	// The library draws its election timeout from a generator that cannot be seeded. OnTimer
	// overwrites the result with a value from the same range.
	field := reflect.ValueOf(raw).Elem().FieldByName("raft").Elem().FieldByName("randomizedElectionTimeout")
	n.libraryTimeout = (*int)(field.Addr().UnsafePointer())
	n.reportState(n.state())
}

func (n *node) OnTimer(int) {
	n.env.SetTimer(0, tickInterval)
	*n.libraryTimeout = n.electionTimeout
	n.raw.Tick()
	n.process()
}

func (n *node) OnMessage(_ uint64, data []byte) {
	if err := n.raw.Step(unmarshal[pb.Message](data)); err != raft.ErrStepPeerNotFound {
		check(err)
	}
	n.process()
}

func (n *node) OnRequest(id uint64, command string) {
	if labrys.IsRead(command) && (n.isLeader() || n.followerReads && n.reported.Lead != raft.None) {
		n.reads[id] = command
		n.raw.ReadIndex(encodeID(id))
	} else if n.requireLeader(id) {
		n.propose(id, command, func(result string) { n.env.OK(id, result) })
	}
	n.process()
}

// propose appends a command, which may be empty, and calls done with its result when it is applied.
func (n *node) propose(id uint64, command string, done func(result string)) {
	if err := n.raw.Propose(append(encodeID(id), command...)); err != nil {
		n.env.Fail(id, err.Error())
	} else {
		n.proposals[id] = done
	}
}

func (n *node) OnTransfer(id, target uint64) {
	if n.requireLeader(id) {
		n.raw.TransferLeader(target)
		n.process()
		n.env.OK(id, "")
	}
}

func (n *node) OnSnapshot(id uint64) {
	n.compact()
	n.env.OK(id, "")
}

func (n *node) isLeader() bool { return n.reported.RaftState == raft.StateLeader }

func (n *node) requireLeader(id uint64) bool {
	if !n.isLeader() {
		n.env.Redirect(id, n.reported.Lead)
	}
	return n.isLeader()
}

// process handles everything that the library has ready, in the order that it documents.
func (n *node) process() {
	for n.raw.HasReady() {
		ready := n.raw.Ready()
		n.reportLog(ready.Snapshot, ready.Entries)

		n.reportState(n.state())

		// A leader may write in parallel with its followers (§10.2.1 of the Raft dissertation).
		sendsFirst := n.sendBeforeSync || n.parallelWrite && n.isLeader()
		if sendsFirst {
			n.send(ready.Messages)
		}
		n.storage.save(ready)
		if !sendsFirst {
			n.send(ready.Messages)
		}

		if !raft.IsEmptySnap(ready.Snapshot) {
			n.restore(ready.Snapshot)
		}
		n.apply(ready.CommittedEntries)
		n.serveReads(ready.ReadStates)
		n.raw.Advance(ready)
		n.finish(ready)
	}
}

// finish does the work that must wait until the library has advanced.
func (n *node) finish(ready raft.Ready) {
	for _, message := range ready.Messages {
		if get(message.Type) == pb.MsgSnap {
			// The network reports no failures. If the snapshot is lost, the next probe fails.
			n.raw.ReportSnapshot(get(message.To), raft.SnapshotFinish)
		}
	}
	if n.applied-n.storage.snapshotIndex() >= n.snapshotEntries {
		n.compact()
	}
	// The library does not make a removed leader step down; etcd shuts such a member down.
	if n.isLeader() && !n.isVoter(n.env.ID) && !n.raw.HasReady() {
		n.compact()
		n.startRaft()
	}
}

func (n *node) send(messages []Message) {
	for _, message := range messages {
		n.env.ReportFields(describe(message))
		n.env.Send(get(message.To), marshal(message), summarize(message))
	}
}

// describe returns the type of a message, and the fields that its summary lacks.
func describe(m Message) string {
	switch {
	case get(m.Type) == pb.MsgApp:
		return fmt.Sprintf("MsgApp{Entries:%d Commit:%d}", len(m.Entries), get(m.Commit))
	case get(m.Type) == pb.MsgHeartbeat:
		return fmt.Sprintf("MsgHeartbeat{Commit:%d Context:%x}", get(m.Commit), m.Context)
	case get(m.Type) == pb.MsgHeartbeatResp:
		return fmt.Sprintf("MsgHeartbeatResp{Context:%x}", m.Context)
	case get(m.Type) == pb.MsgAppResp && get(m.Reject):
		return fmt.Sprintf("MsgAppResp{Index:%d RejectHint:%d}", get(m.Index), get(m.RejectHint))
	case get(m.Type) == pb.MsgSnap:
		return fmt.Sprintf("MsgSnap{Voters:%v}", m.Snapshot.Metadata.ConfState.Voters)
	case summarize(m).Kind == "":
		return fmt.Sprintf("%v{Index:%d}", get(m.Type), get(m.Index))
	}
	return ""
}

func summarize(m Message) labrys.Summary {
	switch get(m.Type) {
	case pb.MsgPreVote:
		return labrys.Summary{Kind: "prevote-request", Term: get(m.Term), Index: get(m.Index), LogTerm: get(m.LogTerm)}
	case pb.MsgPreVoteResp:
		return labrys.Summary{Kind: "prevote-response", Term: get(m.Term), OK: !get(m.Reject)}
	case pb.MsgVote:
		return labrys.Summary{Kind: "vote-request", Term: get(m.Term), Index: get(m.Index), LogTerm: get(m.LogTerm)}
	case pb.MsgVoteResp:
		return labrys.Summary{Kind: "vote-response", Term: get(m.Term), OK: !get(m.Reject)}
	case pb.MsgHeartbeat:
		// A heartbeat names no previous entry.
		return labrys.Summary{Kind: "append-request", Term: get(m.Term), Index: labrys.UnknownIndex}
	case pb.MsgApp:
		return labrys.Summary{Kind: "append-request", Term: get(m.Term), Index: get(m.Index), LogTerm: get(m.LogTerm)}
	case pb.MsgAppResp, pb.MsgHeartbeatResp:
		if get(m.Reject) {
			return labrys.Summary{Kind: "append-response", Term: get(m.Term)}
		}
		return labrys.Summary{Kind: "append-response", Term: get(m.Term), Index: get(m.Index), OK: true}
	case pb.MsgSnap:
		last := m.Snapshot.Metadata
		return labrys.Summary{Kind: "snapshot-request", Term: get(m.Term), Index: get(last.Index), LogTerm: get(last.Term)}
	case pb.MsgTimeoutNow:
		return labrys.Summary{Kind: "timeout-now", Term: get(m.Term)}
	}
	return labrys.Summary{}
}

func (n *node) apply(entries []Entry) {
	for _, entry := range entries {
		n.applied = get(entry.Index)
		n.env.ReportApply(get(entry.Index), hashEntry(entry))
		if get(entry.Type) != pb.EntryNormal {
			n.applyConfChange(entry)
		} else if len(entry.Data) > 0 {
			id, result := binary.BigEndian.Uint64(entry.Data), ""
			if command := string(entry.Data[8:]); command != "" {
				result = n.store.Apply(command)
			}
			if done, ok := n.proposals[id]; ok {
				delete(n.proposals, id)
				done(result)
			}
		}
	}
	if len(entries) > 0 {
		n.env.ReportDigest(n.applied, n.store.Digest())
	}
}

func (n *node) serveReads(confirmed []raft.ReadState) {
	var waiting []raft.ReadState
	for _, read := range append(n.readable, confirmed...) {
		id := binary.BigEndian.Uint64(read.RequestCtx)
		if read.Index > n.applied {
			waiting = append(waiting, read)
		} else if command, ok := n.reads[id]; ok {
			delete(n.reads, id)
			n.env.ReportRead(id)
			n.env.OK(id, n.store.Apply(command))
		}
	}
	n.readable = waiting
}

// snapshot returns the current state machine.
func (n *node) snapshot() Snapshot {
	term, err := n.storage.Term(n.applied)
	check(err)
	return held(&pb.Snapshot{
		Data:     n.store.Snapshot(),
		Metadata: held(&pb.SnapshotMetadata{Index: set(n.applied), Term: set(term), ConfState: n.config}),
	})
}

func (n *node) restore(snapshot Snapshot) {
	n.store.Restore(snapshot.Data)
	n.config, n.applied = snapshot.Metadata.ConfState, get(snapshot.Metadata.Index)
	n.env.ReportRestore(n.applied)
	n.env.ReportVoters(n.config.Voters, n.config.VotersOutgoing)
}

func (n *node) compact() {
	if n.applied > n.storage.snapshotIndex() {
		snapshot := n.snapshot()
		n.reportLog(snapshot, nil)
		n.storage.compact(snapshot)
	}
}

func (n *node) state() state {
	status := n.raw.BasicStatus()
	return state{get(status.Term), get(status.Vote), get(status.Commit), status.SoftState}
}

func (n *node) reportState(current state) {
	before := n.reported
	n.reported = current
	if current.Term != before.Term || current.RaftState != before.RaftState {
		n.electionTimeout = electionTicks + n.env.Rand.Intn(electionTicks)
	} else if current.Vote == before.Vote && current.Commit == before.Commit {
		return
	}
	n.env.ReportState(current.Term, int(current.Vote), roles[current.RaftState], current.Commit)
}

func (n *node) reportLog(snapshot Snapshot, entries []Entry) {
	if !raft.IsEmptySnap(snapshot) {
		n.env.ReportSnapshot(get(snapshot.Metadata.Index), get(snapshot.Metadata.Term))
	}
	for _, entry := range entries {
		n.env.ReportEntry(get(entry.Index), get(entry.Term), hashEntry(entry))
	}
}

func hashEntry(entry Entry) uint64 { return labrys.Hash(entry.Data) + uint64(get(entry.Type)) }

func encodeID(id uint64) []byte {
	data := make([]byte, 8)
	binary.BigEndian.PutUint64(data, id)
	return data
}

func boolSetting(env *labrys.Env, name string) bool {
	value, err := strconv.ParseBool(env.Settings[name])
	if err != nil {
		log.Fatalf("the setting %s must be true or false, not %q", name, env.Settings[name])
	}
	return value
}

func numberSetting(env *labrys.Env, name string) uint64 {
	value, err := strconv.ParseUint(env.Settings[name], 10, 31)
	if err != nil || value == 0 {
		log.Fatalf("the setting %s must be a positive number, not %q", name, env.Settings[name])
	}
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// quietLogger saves the cost of formatting messages that are discarded.
type quietLogger struct{ *raft.DefaultLogger }

func (quietLogger) Infof(string, ...interface{}) {}

// Fatal and Fatalf panic, because an exit would lose the message and the stack.
func (l quietLogger) Fatal(values ...interface{}) { l.Panic(values...) }

func (l quietLogger) Fatalf(format string, values ...interface{}) { l.Panicf(format, values...) }
