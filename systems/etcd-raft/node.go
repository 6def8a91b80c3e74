// A key/value store on the RawNode of etcd's raft library, for the simulator.
package main

import (
	"encoding/binary"
	"maps"
	"slices"
	"strings"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"labrys.invalid/labrys/labrys-go"
)

const (
	tickInterval   = 20 * time.Millisecond
	electionTicks  = 5
	heartbeatTicks = 2

	// The library drops some reads silently. They may be retried, and are forgotten in the end.
	readRetryTicks, maxReadTicks = 4, 50
)

const (
	tickTimer = iota
	applyTimer
)

type node struct {
	env     *labrys.Env
	raw     *raft.RawNode
	storage *storage
	settings
	observed
	contract
	connections

	// The state machine.
	store                labrys.Store
	config               ConfState
	applied, appliedTerm uint64

	// The work for the disk and for the state machine. The first write is in progress.
	writes  []write
	applies []Message
	// The configuration changes that were delayed since the state machine last caught up.
	slowChanges int
	// Whether entries that were committed during a slow batch are still waiting.
	isCatchingUp bool
	// Whether the next Ready must wait for a tick.
	isBusy bool

	// The requests that wait for their entry, for their read index, and for it to be applied.
	proposals map[uint64]func(result string)
	reads     map[uint64]*read
	readable  []raft.ReadState

	electionTimeout   int
	ticksSinceRemoval int
}

type read struct {
	command string
	ticks   int
}

const features = "state log apply durable messages members learners config-at-apply campaign transfer snapshot read-index"

func main() { labrys.Serve(features, start) }

func start(env *labrys.Env) labrys.Node {
	n := &node{env: env, settings: readSettings(env), proposals: map[uint64]func(string){}, reads: map[uint64]*read{}}
	n.streamTo = map[uint64]uint64{}
	n.storage = openStorage(env, n.snapshot)
	n.storage.splitsWrites, n.storage.trailingEntries = !n.atomicWrites, n.trailingEntries
	snapshot, err := n.storage.MemoryStorage.Snapshot()
	check(err)
	n.reportSnapshot(snapshot)
	n.reportEntries(n.storage.entries())
	n.restore(snapshot)
	n.raw, err = raft.NewRawNode(n.libraryConfig())
	check(err)
	n.contract = newContract(n.storage.hardState)
	n.watch()
	env.SetTimer(tickTimer, n.upTo(tickInterval))
	n.process()
	return n
}

func (n *node) OnTimer(id int) {
	if id == tickTimer {
		n.tick()
	} else {
		n.applyQueued()
	}
	n.process()
}

func (n *node) tick() {
	n.env.SetTimer(tickTimer, tickInterval)
	*n.libraryTimeout = n.electionTimeout
	n.raw.Tick()
	n.isBusy = n.busyTicks && n.env.Rand.Intn(5) == 0
	n.handOverIfRemoved()
	if n.extraCalls && n.env.Rand.Intn(50) == 0 {
		check(n.raw.ForgetLeader())
	}
	for _, id := range slices.Sorted(maps.Keys(n.reads)) {
		if n.reads[id].ticks++; n.reads[id].ticks == maxReadTicks {
			delete(n.reads, id)
		} else if n.retryReads && n.reads[id].ticks%readRetryTicks == 0 {
			n.raw.ReadIndex(encodeID(id))
		}
	}
}

func (n *node) OnMessage(_ uint64, data []byte) {
	message := unmarshal[pb.Message](data)
	n.step(message)
	// Snapshots are too rare to coincide with a busy tick by chance.
	n.isBusy = n.isBusy || n.busyTicks && get(message.Type) == pb.MsgSnap
	n.process()
}

func (n *node) step(message Message) {
	n.noteMessage(message)
	if err := n.raw.Step(message); err != raft.ErrStepPeerNotFound && err != raft.ErrProposalDropped {
		check(err)
	}
	n.observe()
}

func (n *node) OnRequest(id uint64, command string) {
	hasLeader := n.state.Lead != raft.None
	switch isRead := labrys.IsRead(command); {
	case isRead && (n.isLeader() || hasLeader && n.followerReads):
		n.reads[id] = &read{command: command}
		n.raw.ReadIndex(encodeID(id))
	case n.isLeader() || hasLeader && n.streams && n.isVoter(n.env.ID):
		n.propose(id, command, func(result string) { n.env.OK(id, result) })
	default:
		n.env.Redirect(id, n.state.Lead)
	}
	n.process()
}

// propose appends a command, which may be empty, and calls done with its result when it is applied.
func (n *node) propose(id uint64, command string, done func(result string)) {
	if n.maxPadding > 0 && n.env.Rand.Intn(4) == 0 {
		command += strings.Repeat(" ", n.env.Rand.Intn(int(n.maxPadding)))
	}
	data := append(encodeID(id), command...)
	if err := n.checkProposal(pb.EntryNormal, data, func() error { return n.raw.Propose(data) }); err != nil {
		n.env.Fail(id, err.Error())
	} else {
		n.proposals[id] = done
	}
}

func (n *node) OnTransfer(id, target uint64) {
	if status := n.raw.BasicStatus(); n.extraCalls && status.RaftState == raft.StateLeader && status.LeadTransferee == raft.None {
		// The library must ignore this.
		n.raw.TransferLeader(n.env.ID)
	}
	n.raw.TransferLeader(target)
	n.process()
	n.env.OK(id, "")
}

func (n *node) OnCampaign(id uint64) {
	check(n.raw.Campaign())
	n.process()
	n.env.OK(id, "")
}

func (n *node) OnSnapshot(id uint64) {
	n.compact()
	n.env.OK(id, "")
}

func (n *node) isLeader() bool { return n.state.RaftState == raft.StateLeader }

func (n *node) upTo(limit time.Duration) time.Duration {
	return 1 + time.Duration(n.env.Rand.Int63n(int64(limit)))
}

func encodeID(id uint64) []byte { return binary.BigEndian.AppendUint64(nil, id) }

// check raises an error of the library, which is a finding. Any other panic here is the adapter's.
func check(err error) {
	if err != nil {
		panic(err)
	}
}
