package main

import (
	"errors"
	"reflect"
	"sort"
	"strings"

	"github.com/hashicorp/raft"

	"labrys.invalid/labrys/labrys-go"
)

// observed is what the node has reported. The library's accessors for these values may be delayed,
// so they are read by reflection, which is safe because only one goroutine runs at a time.
type observed struct {
	term, commitIndex, servers, leaderCommitment reflect.Value
	// The commitment of the reported leadership, in which the library counts replicas.
	commitment reflect.Value
	// The highest index that this node has committed as the leader.
	decided uint64

	state  state
	voters []uint64
	// Reporting a snapshot that does not match the log discards that log. Any entries that the library
	// still has after the installation are reported again.
	hasUnreportedEntries bool
}

type state struct {
	term, commit uint64
	role         raft.RaftState
}

func (n *node) watch(library *raft.Raft) {
	fields := reflect.ValueOf(library).Elem()
	n.raft, n.commitIndex = library, fields.FieldByName("commitIndex")
	n.term = fields.FieldByName("currentTerm")
	n.servers = fields.FieldByName("configurations").FieldByName("latest").FieldByName("Servers")
	n.leaderCommitment = fields.FieldByName("leaderState").FieldByName("commitment")
	n.reportKeptEntries()
	n.report()
}

// report reports all changes. It precedes every output of the node.
//
// A heartbeat can depose a leader whose loop is waiting for its next event, and that event may still
// commit entries of the old term. So a leadership is reported to last until that loop ends.
func (n *node) report() {
	if n.raft == nil {
		return
	}
	current := n.leaderCommitment.Elem()
	if n.state.role == raft.Leader && !n.commitment.IsValid() {
		n.commitment = current
	}
	if n.commitment.IsValid() {
		n.reportCommitment()
	}
	if !current.IsValid() || !n.commitment.IsValid() {
		n.reportRole()
	}
	applied := n.raft.AppliedIndex()
	n.reportSkipped(applied)
	n.require(n.checkProgress(applied, n.commitIndex.Uint()))
}

// reportCommitment reports the leader's voters and commit index in the order in which they changed.
func (n *node) reportCommitment() {
	if index := n.commitment.FieldByName("commitIndex").Uint(); index > n.decided {
		n.decided = index
	}
	var voters []uint64
	replicas := 0
	for match := n.commitment.FieldByName("matchIndexes").MapRange(); match.Next(); {
		voters = append(voters, parseNumber(match.Key().String()))
		if match.Value().Uint() >= n.decided {
			replicas++
		}
	}
	if 2*replicas > len(voters) {
		n.reportVoters(voters)
	}
	n.reportState(n.state.term, raft.Leader)
	n.reportVoters(voters)
}

// reportRole reports the library's current term and role, even if the leader's loop is still running.
func (n *node) reportRole() {
	term, role := n.currentTerm(), n.raft.State()
	if role == raft.Shutdown {
		fatal(errors.New("the library has shut itself down"))
	}
	// The library should store a term before it uses it.
	if n.term.Uint() > term {
		term = n.term.Uint()
	}
	if term != n.state.term || role != n.state.role {
		n.commitment = reflect.Value{}
	}
	if !n.commitment.IsValid() {
		n.reportVoters(n.latestVoters())
	}
	// A heartbeat may change the term of a candidate that has won, which Election Safety reports.
	hasWon := role == raft.Leader && n.state.role == raft.Candidate && term == n.state.term
	n.reportState(term, role)
	if hasWon && contains(n.voters, n.ID) {
		n.requireSyncedVote(n.ID, term)
	}
}

func (n *node) reportState(term uint64, role raft.RaftState) {
	next := state{term, n.commitIndex.Uint(), role}
	if next.commit < n.decided {
		next.commit = n.decided
	}
	if next != n.state {
		n.state = next
		n.ReportState(term, -1, strings.ToLower(role.String()), next.commit)
	}
}

func (n *node) latestVoters() []uint64 { return n.latestServers(raft.Voter) }

func (n *node) latestServers(suffrage raft.ServerSuffrage) (nodes []uint64) {
	for i := 0; i < n.servers.Len(); i++ {
		if server := n.servers.Index(i); server.FieldByName("Suffrage").Int() == int64(suffrage) {
			nodes = append(nodes, parseNumber(server.FieldByName("ID").String()))
		}
	}
	return nodes
}

func (n *node) reportEntry(entry *raft.Log) {
	n.ReportEntry(entry.Index, entry.Term, hashOf(entry))
	if entry.Type == raft.LogConfiguration {
		var voters []uint64
		configuration := raft.DecodeConfiguration(entry.Data)
		n.configurations = append(n.configurations, decodedConfiguration{entry.Data, configuration})
		for _, server := range configuration.Servers {
			if server.Suffrage == raft.Voter {
				voters = append(voters, parseNumber(string(server.ID)))
			}
		}
		n.ReportConfig(entry.Index, voters, nil)
	}
}

func (n *node) reportVoters(voters []uint64) {
	if !equal(voters, n.voters) {
		sort.Slice(voters, func(i, j int) bool { return voters[i] < voters[j] })
		n.voters = voters
		n.ReportVoters(voters, nil)
	}
}

// reportSkipped reports the next entries that the library does not pass to the state machine.
func (n *node) reportSkipped(limit uint64) {
	for n.applied < limit {
		entry := n.entries[n.applied+1]
		if entry == nil || entry.Type == raft.LogCommand {
			return
		}
		n.reportApplied(entry)
	}
}

func (n *node) reportApplied(entry *raft.Log) {
	n.applied = entry.Index
	n.ReportApply(entry.Index, hashOf(entry))
}

func hashOf(entry *raft.Log) uint64 { return labrys.Hash(entry.Data) + uint64(entry.Type) }
