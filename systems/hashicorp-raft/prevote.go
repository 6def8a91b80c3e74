package main

import (
	"encoding/json"

	"github.com/hashicorp/raft"

	"labrys.invalid/labrys/labrys-go"
)

// The library silently turns pre-vote off if the transport does not implement WithPreVote.
var _ interface {
	raft.WithPreVote
	preVoter
} = (*node)(nil)

func (n *node) RequestPreVote(to raft.ServerID, _ raft.ServerAddress, r *raft.RequestPreVoteRequest, response *raft.RequestPreVoteResponse) error {
	summary := labrys.Summary{Kind: "prevote-request", Term: r.Term, Index: r.LastLogIndex, LogTerm: r.LastLogTerm}
	return n.call(to, request{PreVote: must(json.Marshal(r))}, response, summary)
}

func (n *node) configurePreVote(config *raft.Config) {
	config.PreVoteDisabled = n.Settings["pre-vote"] != "true"
}

func (*node) decodePreVote(data []byte) any {
	r := new(raft.RequestPreVoteRequest)
	check(json.Unmarshal(data, r))
	return r
}

func (*node) summarizePreVote(response any) labrys.Summary {
	r := response.(*raft.RequestPreVoteResponse)
	return labrys.Summary{Kind: "prevote-response", Term: r.Term, OK: r.Granted}
}
