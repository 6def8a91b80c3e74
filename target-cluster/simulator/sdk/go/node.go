// An example node to replace with your Raft. It is linearizable but not fault-tolerant: node 1
// keeps the only copy of the data, and the other nodes redirect clients to it.
//
// labrys.Env lists everything that a node can do. For a complete adapter, see the system etcd-raft.
package main

import "labrys"

const primary = 1

type exampleNode struct {
	env   *labrys.Env
	store labrys.Store
}

func main() {
	// Add a feature once the node reports its events, such as "state log apply durable messages".
	labrys.Serve("", start)
}

// start is called whenever a node starts. Only its files survive a crash.
func start(env *labrys.Env) labrys.Node {
	n := &exampleNode{env: env}
	for _, command := range env.RecoverRecords("log") {
		n.store.Apply(string(command))
	}
	return n
}

// OnRequest should propose the command to your Raft, and reply when it is applied.
func (n *exampleNode) OnRequest(id uint64, command string) {
	if n.env.ID != primary {
		n.env.Redirect(id, primary)
		return
	}
	if !labrys.IsRead(command) {
		n.env.Append("log", labrys.AppendRecord(nil, []byte(command)))
		n.env.Fsync() // Without this line, a hunt finds lost writes.
	}
	n.env.OK(id, n.store.Apply(command))
}

// OnMessage should pass the message to your Raft, which sends its own with Env.Send.
func (n *exampleNode) OnMessage(from uint64, data []byte) {}

// OnTimer should drive your Raft's elections and heartbeats. Start timers with Env.SetTimer.
func (n *exampleNode) OnTimer(id int) {}
