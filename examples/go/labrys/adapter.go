// This adapter connects the package raft to the Labrys simulator.
package main

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"example.com/raft"
	"labrys.invalid/labrys/labrys-go"
)

const (
	tickTimer    = 0
	tickInterval = 30 * time.Millisecond
)

type node struct {
	env   *labrys.Env
	raft  *raft.Node
	store labrys.Store
	// The IDs of the requests that this node has proposed.
	pending map[uint64]bool
}

func main() { labrys.Serve("state log apply messages", start) }

func start(env *labrys.Env) labrys.Node {
	var writes []raft.Write
	for _, record := range env.RecoverRecords("log") {
		writes = append(writes, decode[raft.Write](record))
	}
	n := &node{env: env, raft: raft.New(env.ID, env.Voters, env.Rand, writes), pending: map[uint64]bool{}}
	n.report(n.raft.Log())
	env.SetTimer(tickTimer, tickInterval)
	return n
}

func (n *node) OnTimer(int) {
	n.env.SetTimer(tickTimer, tickInterval)
	n.raft.Tick()
	n.advance()
}

func (n *node) OnMessage(_ uint64, data []byte) {
	n.raft.Step(decode[raft.Message](data))
	n.advance()
}

func (n *node) OnRequest(id uint64, command string) {
	if !n.raft.Propose(fmt.Sprint(id, " ", command)) {
		n.env.Redirect(id, n.raft.Leader)
		return
	}
	n.pending[id] = true
	n.advance()
}

func (n *node) advance() {
	ready := n.raft.Ready()
	if ready.Write == nil {
		n.report(nil)
	} else {
		n.env.Append("log", labrys.AppendRecord(nil, must(json.Marshal(ready.Write))))
		n.env.Fsync()
		n.report(ready.Write.Entries)
	}
	for _, m := range ready.Messages {
		summary := labrys.Summary{Kind: string(m.Kind), Term: m.Term, Index: m.Index, LogTerm: m.LogTerm, OK: m.OK}
		n.env.Send(m.To, must(json.Marshal(m)), summary)
	}
	for _, entry := range ready.Committed {
		n.apply(entry)
	}
}

func (n *node) report(added []raft.Entry) {
	for _, entry := range added {
		n.env.ReportEntry(entry.Index, entry.Term, labrys.Hash([]byte(entry.Command)))
	}
	n.env.ReportState(n.raft.Term, int(n.raft.Vote), string(n.raft.Role), n.raft.Commit)
}

func (n *node) apply(entry raft.Entry) {
	n.env.ReportApply(entry.Index, labrys.Hash([]byte(entry.Command)))
	if request, command, hasCommand := strings.Cut(entry.Command, " "); hasCommand {
		result := n.store.Apply(command)
		if id := must(strconv.ParseUint(request, 10, 64)); n.pending[id] {
			delete(n.pending, id)
			n.env.OK(id, result)
		}
	}
}

func decode[T any](data []byte) (value T) {
	err := json.Unmarshal(data, &value)
	return must(value, err)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
