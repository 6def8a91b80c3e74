package main

import (
	"bytes"
	"fmt"
	"reflect"
	"strings"
	"time"

	"labrys.invalid/labrys/labrys-go"
	"labrys.invalid/labrys/labrys-go/goroutines"
)

// handling is an RPC that this node is handling.
type handling struct {
	// The command of the last entry in an AppendEntries request, and its index.
	command string
	index   int
}

// call replaces labrpc's ClientEnd.Call.
func (n *node) call(end interface{}, name string, args, reply interface{}) bool {
	name = name[strings.LastIndex(name, ".")+1:]
	summary := methodNamed(name).summarize(reflect.ValueOf(args))
	n.Lock()
	n.callsUnderWay++
	source, request := describeCaller(), encode(labrys.AppendRecord(nil, []byte(name)), args)
	n.Unlock()
	response, ok := n.Call(n.peers[end], request, func() labrys.Summary {
		summary = n.sending(summary)
		if n.Inspect(); summary.Index != labrys.UnknownIndex {
			summary.Index += uint64(n.estimate.shift)
		}
		n.ReportSource(source)
		n.ReportFields(describeFields(reflect.ValueOf(args)))
		return summary
	})
	n.Do(func() {
		n.callsUnderWay--
		n.lastCallEnded = time.Now()
		if ok {
			decode(response, reply)
		}
	})
	return ok
}

// sending reports the role that a request reveals, and returns the summary to send.
func (n *node) sending(request labrys.Summary) labrys.Summary {
	switch term := int(request.Term); request.Kind {
	case "vote-request":
		n.observe(term, "candidate")
	case "append-request", "snapshot-request":
		if n.observe(term, "leader"); n.ledTerm != term {
			// A slow goroutine has sent this in a later term. The node may have led unobserved.
			return labrys.Summary{}
		}
	}
	return request
}

func (n *node) OnCall(call goroutines.Call) {
	names, _ := labrys.SplitRecords(call.Data[:4+int(call.Data[3])])
	m := methodNamed(string(names[0]))
	args, reply := reflect.New(m.Type.In(1)), reflect.New(m.Type.In(2).Elem())
	n.Do(func() { decode(call.Data[4+len(m.Name):], args.Interface()) })
	request, h := m.summarize(args), new(handling)
	if request.Kind == "append-request" || request.Kind == "snapshot-request" {
		n.Do(func() { n.estimate.follow(int(request.Term)) })
	}
	if request.Kind == "append-request" {
		h.command, h.index = m.lastEntry(args)
		n.Do(func() { n.trackEntry(h) })
	}
	n.Do(func() { n.Attribute(call.Number) })
	m.Func.Call([]reflect.Value{reflect.ValueOf(n.raft), args.Elem(), reply})

	n.Lock()
	defer n.Unlock()
	n.ReportCause(call.Number)
	isInspected := n.Inspect()
	n.ReportSource(m.source)
	n.ReportFields(describeFields(reply))
	response := labrys.Summary{}
	if request.Kind != "" && m.isAccepted(request, reply) {
		response = labrys.Summary{Kind: strings.Replace(request.Kind, "request", "response", 1), Term: request.Term, OK: true}
		if request.Kind == "append-request" {
			if n.leader = call.From; isInspected && h.index > 0 {
				response.Index = uint64(h.index + n.estimate.shift)
			}
			n.requireSaved(h)
		}
	} else if request.Kind == "snapshot-request" || request.Kind != "" && m.accepted >= 0 {
		// Without a field for success, a reply must not be summarized as a rejection.
		response.Kind = strings.Replace(request.Kind, "request", "response", 1)
	}
	delete(n.unsavedEntries, h)
	n.Respond(call, encode(nil, reply.Interface()), response)
	n.ReportCause(0)
}

// trackEntry notes whether the last entry of a request has been saved by now.
func (n *node) trackEntry(h *handling) {
	if h.command == "" || bytes.Contains(n.persister.ReadRaftState(), []byte(h.command)) {
		delete(n.unsavedEntries, h)
	} else {
		n.unsavedEntries[h] = true
	}
}

// requireSaved checks an acknowledgment, once this Raft is known to save commands verbatim.
func (n *node) requireSaved(h *handling) {
	if n.unsavedEntries[h] && n.savesCommands && h.index > n.applied && h.index > n.savedSnapshot.index {
		n.ReportViolation("Log Durability", fmt.Sprintf(
			"n%d acknowledged entry %d, which is not in its persister", n.ID, h.index))
	}
}
