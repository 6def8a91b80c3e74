package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"labrys.invalid/labrys/labrys-go"
	"labrys.invalid/labrys/labrys-go/goroutines"
)

const (
	// The depth of a pipeline in raft.NetworkTransport.
	maxPipelined = 128
	// Without this, a leader that keeps resending a snapshot makes a run take minutes.
	snapshotTransferTime = 100 * time.Millisecond
	// After more than this many failed calls in a row, the library backs off for over a second.
	longBackoffFailures = 8
	// The response to a request that failed because of the setting snapshot-errors.
	injectedFailure = "!"
)

var errTimeout, errRemote = errors.New("timeout"), errors.New("the peer has returned an error")

// request has one of the library's requests. Its response is empty if the library returns an error.
type request struct {
	Append     *raft.AppendEntriesRequest   `json:",omitempty"`
	Vote       *raft.RequestVoteRequest     `json:",omitempty"`
	PreVote    json.RawMessage              `json:",omitempty"`
	TimeoutNow *raft.TimeoutNowRequest      `json:",omitempty"`
	Install    *raft.InstallSnapshotRequest `json:",omitempty"`
	Snapshot   []byte                       `json:",omitempty"`
}

// preVoter is implemented in prevote.go, which the build omits for versions before 1.7.
type preVoter interface {
	configurePreVote(*raft.Config)
	decodePreVote(data []byte) any
	summarizePreVote(response any) labrys.Summary
}

func (n *node) call(to raft.ServerID, r request, response interface{}, summary labrys.Summary) error {
	peer := parseNumber(string(to))
	data, ok := n.Call(peer, must(json.Marshal(r)), func() labrys.Summary {
		n.report()
		if r.PreVote == nil {
			n.require(n.checkSentTerm(summary.Term))
		}
		if r.Append != nil {
			n.ReportFields(fmt.Sprintf("{Entries:%d LeaderCommitIndex:%d}", len(r.Append.Entries), r.Append.LeaderCommitIndex))
		}
		return summary
	})
	isInjected := string(data) == injectedFailure
	if r.Install != nil || r.Append != nil && !isHeartbeat(r.Append) {
		if n.failedCalls[peer]++; len(data) > 0 && !isInjected {
			n.failedCalls[peer] = 0
		}
	}
	if !ok {
		return errTimeout
	} else if isInjected {
		return errInjected
	} else if len(data) == 0 {
		return errRemote
	}
	return json.Unmarshal(data, response)
}

func (n *node) OnCall(call goroutines.Call) {
	var r request
	check(json.Unmarshal(call.Data, &r))
	responses := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{RespChan: responses}
	errorsLeft := n.snapshotErrorsLeft
	switch {
	case r.Append != nil:
		rpc.Command = r.Append
	case r.Vote != nil:
		rpc.Command = r.Vote
	case r.PreVote != nil:
		rpc.Command = any(n).(preVoter).decodePreVote(r.PreVote)
	case r.Install != nil:
		if n.snapshotFails() {
			r.Snapshot = r.Snapshot[:len(r.Snapshot)/2]
		}
		rpc.Command, rpc.Reader = r.Install, bytes.NewReader(r.Snapshot)
	default:
		rpc.Command = r.TimeoutNow
	}
	if n.onHeartbeat != nil && isHeartbeat(r.Append) {
		n.onHeartbeat(rpc)
	} else {
		n.calls <- rpc
	}
	result := <-responses
	n.Lock()
	defer n.Unlock()
	n.report()
	if r.Install != nil {
		n.reportKeptEntries()
	}
	if response, isAppend := result.Response.(*raft.AppendEntriesResponse); isAppend && !response.Success {
		n.ReportFields(fmt.Sprintf("{LastLog:%d}", response.LastLog))
	}
	if response, isVote := result.Response.(*raft.RequestVoteResponse); isVote && response.Granted && result.Error == nil {
		n.requireSyncedVote(call.From, r.Vote.Term)
	}
	if response, isInstall := result.Response.(*raft.InstallSnapshotResponse); isInstall && response.Success {
		n.require(n.checkInstalled(r.Install))
	}
	if result.Error != nil && r.Install != nil && n.snapshotErrorsLeft < errorsLeft {
		n.Respond(call, []byte(injectedFailure), labrys.Summary{})
	} else if result.Error != nil {
		n.Respond(call, nil, labrys.Summary{})
	} else if r.PreVote != nil {
		n.Respond(call, must(json.Marshal(result.Response)), any(n).(preVoter).summarizePreVote(result.Response))
	} else {
		summary := summarize(r, result.Response)
		n.require(n.checkSentTerm(summary.Term))
		n.Respond(call, must(json.Marshal(result.Response)), summary)
	}
}

// isHeartbeat is the condition under which raft.NetworkTransport bypasses the library's main loop.
func isHeartbeat(r *raft.AppendEntriesRequest) bool {
	return r != nil && r.PrevLogEntry == 0 && len(r.Entries) == 0 && r.LeaderCommitIndex == 0
}

func summarize(r request, response interface{}) labrys.Summary {
	switch response := response.(type) {
	case *raft.AppendEntriesResponse:
		last := r.Append.PrevLogEntry + uint64(len(r.Append.Entries))
		return labrys.Summary{Kind: "append-response", Term: response.Term, Index: last, OK: response.Success}
	case *raft.RequestVoteResponse:
		if response.Granted {
			// A concurrent heartbeat can leave an earlier term in the response than that of the vote.
			return labrys.Summary{Kind: "vote-response", Term: r.Vote.Term, OK: true}
		}
		return labrys.Summary{Kind: "vote-response", Term: response.Term}
	case *raft.InstallSnapshotResponse:
		return labrys.Summary{Kind: "snapshot-response", Term: response.Term, OK: response.Success}
	}
	return labrys.Summary{}
}

// The methods of raft.Transport.

func (n *node) Consumer() <-chan raft.RPC { return n.calls }

func (n *node) LocalAddr() raft.ServerAddress { return address(n.ID) }

func (n *node) EncodePeer(_ raft.ServerID, peer raft.ServerAddress) []byte { return []byte(peer) }

func (n *node) DecodePeer(peer []byte) raft.ServerAddress { return raft.ServerAddress(peer) }

func (n *node) SetHeartbeatHandler(handler func(raft.RPC)) {
	if n.Settings["heartbeat-fast-path"] == "true" {
		n.onHeartbeat = handler
	}
}

func (n *node) AppendEntries(to raft.ServerID, _ raft.ServerAddress, r *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse) error {
	return n.call(to, request{Append: r}, response, labrys.Summary{Kind: "append-request", Term: r.Term, Index: r.PrevLogEntry, LogTerm: r.PrevLogTerm})
}

func (n *node) RequestVote(to raft.ServerID, _ raft.ServerAddress, r *raft.RequestVoteRequest, response *raft.RequestVoteResponse) error {
	summary := labrys.Summary{Kind: "vote-request", Term: r.Term, Index: r.LastLogIndex, LogTerm: r.LastLogTerm}
	if !contains(n.latestVoters(), n.ID) {
		// The summary would count as a vote for this node, which a removed candidate does not cast.
		summary = labrys.Summary{}
	}
	return n.call(to, request{Vote: r}, response, summary)
}

func (n *node) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress, r *raft.InstallSnapshotRequest, response *raft.InstallSnapshotResponse, data io.Reader) error {
	time.Sleep(snapshotTransferTime)
	summary := labrys.Summary{Kind: "snapshot-request", Term: r.Term, Index: r.LastLogIndex, LogTerm: r.LastLogTerm}
	install := request{Install: r, Snapshot: must(io.ReadAll(data))}
	for {
		// Injected errors are few but outlast the faults, and must not add long backoffs to the recovery.
		err := n.call(to, install, response, summary)
		if err != errInjected || n.failedCalls[parseNumber(string(to))] <= longBackoffFailures {
			return err
		}
	}
}

// TimeoutNow has no summary, because the request has no term.
func (n *node) TimeoutNow(to raft.ServerID, _ raft.ServerAddress, r *raft.TimeoutNowRequest, response *raft.TimeoutNowResponse) error {
	return n.call(to, request{TimeoutNow: r}, response, labrys.Summary{})
}

func (n *node) AppendEntriesPipeline(to raft.ServerID, _ raft.ServerAddress) (raft.AppendPipeline, error) {
	if n.Settings["pipeline"] != "true" {
		return nil, raft.ErrPipelineReplicationNotSupported
	}
	p := &pipeline{make(chan *appendFuture, maxPipelined), make(chan raft.AppendFuture), make(chan struct{})}
	go p.run(func(f *appendFuture) error { return n.AppendEntries(to, "", f.request, f.response) })
	return p, nil
}

// pipeline queues requests. It sends one at a time, so that they arrive in order, as on a connection.
type pipeline struct {
	requests chan *appendFuture
	results  chan raft.AppendFuture
	closed   chan struct{}
}

func (p *pipeline) run(send func(*appendFuture) error) {
	for f := range p.requests {
		f.err = send(f)
		close(f.done)
		select {
		case p.results <- f:
		case <-p.closed:
			return
		}
	}
}

func (p *pipeline) AppendEntries(r *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	f := &appendFuture{start: time.Now(), request: r, response: response, done: make(chan struct{})}
	select {
	case p.requests <- f:
		return f, nil
	default:
		return nil, errTimeout
	}
}

func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.results }

func (p *pipeline) Close() error {
	close(p.requests)
	close(p.closed)
	return nil
}

type appendFuture struct {
	start    time.Time
	request  *raft.AppendEntriesRequest
	response *raft.AppendEntriesResponse
	done     chan struct{}
	err      error
}

func (f *appendFuture) Error() error {
	<-f.done
	return f.err
}

func (f *appendFuture) Start() time.Time { return f.start }

func (f *appendFuture) Request() *raft.AppendEntriesRequest { return f.request }

func (f *appendFuture) Response() *raft.AppendEntriesResponse { return f.response }
