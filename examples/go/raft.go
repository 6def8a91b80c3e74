// Package raft implements leader election and log replication, without snapshots or membership
// changes. It does no I/O: after each call of Tick, Step or Propose, handle the node's Ready.
package raft

import (
	"math/rand"
	"slices"
)

const (
	minElectionTicks = 5
	maxBatch         = 64
)

// Role is the role of a node in its current term.
type Role string

const (
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Leader    Role = "leader"
)

// Kind is the type of a message.
type Kind string

const (
	VoteRequest    Kind = "vote-request"
	VoteResponse   Kind = "vote-response"
	AppendRequest  Kind = "append-request"
	AppendResponse Kind = "append-response"
)

// Entry is a log entry. The first one of each term has no command.
type Entry struct {
	Index, Term uint64
	Command     string
}

// Message is a request or a response.
type Message struct {
	Kind           Kind
	From, To, Term uint64
	// In a request, the candidate's last entry or the one before Entries. In an AppendResponse, Index
	// is an entry that matches the leader's.
	Index, LogTerm uint64
	Entries        []Entry
	Commit         uint64
	OK             bool
}

// Write is a change of the durable state. Each entry replaces the log from its index on.
type Write struct {
	Term, Vote uint64
	Entries    []Entry
}

// Ready is what the caller must do, in this order: sync any write, send, and apply.
type Ready struct {
	Write     *Write
	Messages  []Message
	Committed []Entry
}

// Node is a member of a cluster. Its exported fields are read-only. Node IDs start at 1.
type Node struct {
	Role                       Role
	Term, Vote, Leader, Commit uint64

	id          uint64
	peers       []uint64
	random      *rand.Rand
	log         []Entry // starts with a placeholder for index 0
	ticksLeft   int
	votes       map[uint64]bool
	next, match map[uint64]uint64
	ready       Ready
}

// New starts a node with the writes that it has synced before.
func New(id uint64, voters []uint64, random *rand.Rand, writes []Write) *Node {
	n := &Node{Role: Follower, id: id, random: random, log: []Entry{{}}}
	n.peers = slices.DeleteFunc(slices.Clone(voters), func(voter uint64) bool { return voter == id })
	for _, write := range writes {
		n.Term, n.Vote = write.Term, write.Vote
		for _, entry := range write.Entries {
			n.log = append(n.log[:entry.Index], entry)
		}
	}
	n.resetTimer()
	return n
}

// Log returns all entries.
func (n *Node) Log() []Entry { return n.log[1:] }

// Ready returns the work since its last call.
func (n *Node) Ready() (ready Ready) {
	ready, n.ready = n.ready, Ready{}
	return ready
}

// Tick advances time by one heartbeat interval. An election timeout is 5 to 10 ticks.
func (n *Node) Tick() {
	if n.Role == Leader {
		n.replicate()
	} else if n.ticksLeft--; n.ticksLeft == 0 {
		n.campaign()
	}
}

// Propose appends a command to the log. It returns false if the node is not the leader.
func (n *Node) Propose(command string) bool {
	if n.Role != Leader {
		return false
	}
	n.save(Entry{n.last().Index + 1, n.Term, command})
	n.replicate()
	n.commitReplicated()
	return true
}

// Step handles a message.
func (n *Node) Step(m Message) {
	if m.Term > n.Term {
		n.Role, n.Term, n.Vote, n.Leader = Follower, m.Term, 0, 0
		n.save()
	}
	switch {
	case m.Kind == VoteRequest:
		n.onVoteRequest(m)
	case m.Kind == AppendRequest:
		n.onAppendRequest(m)
	case m.Kind == VoteResponse && m.Term == n.Term && n.Role == Candidate && m.OK:
		n.countVote(m.From)
	case m.Kind == AppendResponse && m.Term == n.Term && n.Role == Leader:
		n.onAppendResponse(m)
	}
}

func (n *Node) campaign() {
	n.Role, n.Term, n.Vote, n.Leader, n.votes = Candidate, n.Term+1, n.id, 0, map[uint64]bool{}
	n.save()
	n.resetTimer()
	for _, peer := range n.peers {
		n.send(peer, Message{Kind: VoteRequest, Index: n.last().Index, LogTerm: n.last().Term})
	}
	n.countVote(n.id)
}

func (n *Node) onVoteRequest(m Message) {
	last := n.last()
	isUpToDate := m.LogTerm > last.Term || m.LogTerm == last.Term && m.Index >= last.Index
	isGranted := m.Term == n.Term && (n.Vote == 0 || n.Vote == m.From) && isUpToDate
	if isGranted {
		n.Vote = m.From
		n.save()
		n.resetTimer()
	}
	n.send(m.From, Message{Kind: VoteResponse, OK: isGranted})
}

func (n *Node) countVote(voter uint64) {
	if n.votes[voter] = true; len(n.votes) < n.quorum() {
		return
	}
	n.Role, n.Leader, n.next, n.match = Leader, n.id, map[uint64]uint64{}, map[uint64]uint64{}
	for _, peer := range n.peers {
		n.next[peer] = n.last().Index + 1
	}
	n.Propose("")
}

func (n *Node) replicate() {
	for _, peer := range n.peers {
		previous, end := n.log[n.next[peer]-1], min(n.next[peer]+maxBatch, n.last().Index+1)
		n.send(peer, Message{
			Kind: AppendRequest, Index: previous.Index, LogTerm: previous.Term,
			Entries: slices.Clone(n.log[n.next[peer]:end]), Commit: n.Commit,
		})
		n.next[peer] = end
	}
}

func (n *Node) onAppendRequest(m Message) {
	if m.Term == n.Term {
		n.Role, n.Leader = Follower, m.From
		n.resetTimer()
	}
	if m.Term < n.Term || !n.contains(m.Index, m.LogTerm) {
		n.send(m.From, Message{Kind: AppendResponse, Index: n.Commit})
		return
	}
	for _, entry := range m.Entries {
		if !n.contains(entry.Index, entry.Term) {
			n.save(entry)
		}
	}
	matched := m.Index + uint64(len(m.Entries))
	n.commitTo(min(m.Commit, matched))
	n.send(m.From, Message{Kind: AppendResponse, Index: matched, OK: true})
}

func (n *Node) onAppendResponse(m Message) {
	if m.OK {
		n.match[m.From] = max(n.match[m.From], m.Index)
		n.commitReplicated()
	} else {
		n.next[m.From] = max(n.match[m.From], m.Index) + 1
	}
}

func (n *Node) commitReplicated() {
	matches := []uint64{n.last().Index}
	for _, peer := range n.peers {
		matches = append(matches, n.match[peer])
	}
	slices.Sort(matches)
	if index := matches[len(matches)-n.quorum()]; n.contains(index, n.Term) {
		n.commitTo(index)
	}
}

func (n *Node) commitTo(index uint64) {
	if index > n.Commit {
		n.ready.Committed = append(n.ready.Committed, n.log[n.Commit+1:index+1]...)
		n.Commit = index
	}
}

// save adds entries to the log, and has them written with the term and the vote.
func (n *Node) save(entries ...Entry) {
	for _, entry := range entries {
		n.log = append(n.log[:entry.Index], entry)
	}
	if n.ready.Write != nil {
		entries = append(n.ready.Write.Entries, entries...)
	}
	n.ready.Write = &Write{n.Term, n.Vote, entries}
}

func (n *Node) send(to uint64, m Message) {
	m.From, m.To, m.Term = n.id, to, n.Term
	n.ready.Messages = append(n.ready.Messages, m)
}

func (n *Node) contains(index, term uint64) bool {
	return index <= n.last().Index && n.log[index].Term == term
}

func (n *Node) last() Entry { return n.log[len(n.log)-1] }

func (n *Node) quorum() int { return (len(n.peers)+1)/2 + 1 }

func (n *Node) resetTimer() { n.ticksLeft = minElectionTicks + n.random.Intn(minElectionTicks+1) }
