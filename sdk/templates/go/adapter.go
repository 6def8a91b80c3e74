// This adapter connects a library to the Labrys simulator.
//
// It starts as a placeholder, which is not Raft: node 1 keeps the only copy of the data, and sends
// heartbeats so that the other nodes can redirect clients to it. The comments say where your library
// goes. For the API, run: go doc -all labrys.invalid/labrys/labrys-go
package main

import (
	"time"

	"labrys.invalid/labrys/labrys-go"
)

const (
	primary      = 1
	tickTimer    = 0
	tickInterval = 50 * time.Millisecond
)

type node struct {
	env    *labrys.Env
	store  labrys.Store
	leader uint64
}

func main() {
	// Events: name each feature once the node reports it, as in "state log apply".
	labrys.Serve("", start)
}

// start is called whenever a node starts. Create your Raft here, from env.ID, env.Voters and env.Rand.
func start(env *labrys.Env) labrys.Node {
	n := &node{env: env}
	// Storage: only files survive a crash. Recover the term, the vote and the log.
	for _, command := range env.RecoverRecords("log") {
		n.store.Apply(string(command))
	}
	env.SetTimer(tickTimer, tickInterval)
	return n
}

func (n *node) OnTimer(int) {
	// Timers: tick your Raft.
	n.env.SetTimer(tickTimer, tickInterval)
	for _, peer := range n.env.Voters {
		if n.env.ID == primary && peer != primary {
			// Transport: after every input, encode and send the messages of your Raft.
			n.env.Send(peer, []byte("heartbeat"), labrys.Summary{})
		}
	}
}

func (n *node) OnMessage(from uint64, data []byte) {
	// Transport: decode the message, and pass it to your Raft.
	n.leader = from
}

// OnRequest should propose the command with its ID, and reply when that entry is applied.
func (n *node) OnRequest(id uint64, command string) {
	if n.env.ID != primary {
		n.env.Redirect(id, n.leader)
		return
	}
	if !labrys.IsRead(command) {
		// Storage: write and sync exactly when your Raft asks for it.
		n.env.Append("log", labrys.AppendRecord(nil, []byte(command)))
		n.env.Fsync() // Without this line, a hunt finds lost writes.
	}
	// Events: call ReportEntry, ReportState and ReportApply before what depends on them is sent.
	n.env.OK(id, n.store.Apply(command))
}

// fatal crashes the node because of an error that the library has returned. Unlike other panics in
// this package, it counts as a bug in the library; see adapter-functions in the system file.
func fatal(err error) { panic(err) }
