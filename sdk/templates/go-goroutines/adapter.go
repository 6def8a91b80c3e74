// This adapter connects a library to the Labrys simulator.
//
// It starts as a placeholder, which is not Raft: node 1 keeps the only copy of the data, and sends
// heartbeats so that the other nodes can redirect clients to it. The comments say where your library
// goes. For the API, run "go doc -all" on the two packages of Labrys below.
//
// Hunts report "no recovery" for the placeholder when node 1 stays down; pass --ignore no-recovery
// until you have replaced it.
package main

import (
	"sync"
	"time"

	"labrys.invalid/labrys/labrys-go"
	"labrys.invalid/labrys/labrys-go/goroutines"
)

const primary = 1

// The lock of the process guards its Env and these fields. Never call your library while you hold it.
type node struct {
	*goroutines.Process
	store  labrys.Store
	leader uint64

	// requests keeps commands in log order while AwaitSync releases the process lock. Acquire it first.
	// Once your library orders the commands, hold it only around storage writes, never around a proposal.
	requests sync.Mutex
}

func main() {
	// Events: name each feature once the node reports it, as in "state log apply".
	goroutines.Serve("", start)
}

// start is called whenever a node starts. Start your Raft here, from p.ID and p.Voters.
func start(p *goroutines.Process) goroutines.Service {
	n := &node{Process: p}
	p.Do(func() {
		p.UsesConnections = true // As with TCP, a call is delivered at most once.
		// Storage: only the files of Env survive a crash. Recover the term, the vote and the log.
		for _, command := range p.RecoverRecords("log") {
			n.store.Apply(string(command))
		}
	})
	for _, peer := range p.Voters {
		if p.ID == primary && peer != primary {
			go n.sendHeartbeats(peer)
		}
	}
	return n
}

func (n *node) sendHeartbeats(peer uint64) {
	// Timers: the package time is virtual, so the timers of your Raft need no change.
	for range time.Tick(100 * time.Millisecond) {
		// Transport: implement that of your Raft with Call, or with Notify for one-way messages.
		n.Call(peer, []byte("heartbeat"), nil)
	}
}

func (n *node) OnCall(call goroutines.Call) {
	// Transport: decode call.Data, pass it to your Raft, and wait for its response.
	n.Do(func() {
		n.leader = call.From
		n.Respond(call, []byte("ok"), labrys.Summary{})
	})
}

// OnRequest should propose the command, wait until it is applied, and reply. If the command may
// still be applied after an error, reply with Unknown.
func (n *node) OnRequest(id uint64, command string) {
	n.requests.Lock()
	defer n.requests.Unlock()
	n.Lock()
	defer n.Unlock()
	if n.ID != primary {
		n.Redirect(id, n.leader)
		return
	}
	if !labrys.IsRead(command) {
		// Storage: implement that of your Raft with these calls.
		n.Append("log", labrys.AppendRecord(nil, []byte(command)))
		n.AwaitSync() // Without this line, a hunt finds lost writes.
	}
	// Events: call ReportEntry in your storage, and ReportApply in your state machine.
	n.OK(id, n.store.Apply(command))
}

// fatal crashes the node because of an error that the library has returned. Unlike other panics in
// this package, it counts as a bug in the library; see adapter-functions in the system file.
func fatal(err error) { panic(err) }
