// Package raft is a test subject with the interface of the MIT labs in 2020. It has no go.mod.
package raft

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math/rand"
	"sync"
	"time"

	"../labrpc"
)

// LabTest replaces this value to plant a bug. A comment with its name marks the line to be reported.
const bug = "none"

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

type Entry struct {
	Term    int
	Command interface{}
}

type durable struct {
	Term, Vote int
	Log        []Entry
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	durable
	isLeader    bool
	deadline    time.Time
	commit      int
	next, match []int
}

type VoteArgs struct{ Term, Candidate, LastIndex, LastTerm int }

type AppendArgs struct {
	Term, PrevLogIndex, PrevLogTerm, Commit int
	Entries                                 []Entry
}

type Reply struct {
	Term    int
	Success bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	r := &Raft{peers: peers, me: me, persister: persister}
	if gob.NewDecoder(bytes.NewReader(persister.ReadRaftState())).Decode(&r.durable) != nil {
		r.durable = durable{Vote: -1, Log: []Entry{{}}}
	}
	r.resetDeadline()
	go r.run(applyCh)
	return r
}

func (r *Raft) GetState() (int, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.Term, r.isLeader
}

func (r *Raft) Start(command interface{}) (int, int, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isLeader {
		r.Log = append(r.Log, Entry{r.Term, command})
		r.persist()
	}
	return len(r.Log) - 1, r.Term, r.isLeader
}

func (r *Raft) persist() {
	var buffer bytes.Buffer
	gob.NewEncoder(&buffer).Encode(r.durable)
	r.persister.SaveRaftState(buffer.Bytes())
}

func (r *Raft) resetDeadline() {
	r.deadline = time.Now().Add(time.Duration(400+rand.Intn(400)) * time.Millisecond)
}

func (r *Raft) seeTerm(term int) {
	if term > r.Term {
		r.Term, r.Vote, r.isLeader = term, -1, false
		r.persist()
	}
}

func (r *Raft) run(applyCh chan ApplyMsg) {
	for applied := 0; ; time.Sleep(100 * time.Millisecond) {
		r.mu.Lock()
		if r.isLeader {
			r.forEachPeer(r.replicate)
		} else if time.Now().After(r.deadline) {
			r.campaign()
		}
		committed := r.Log[applied+1 : r.commit+1]
		r.mu.Unlock()
		for _, entry := range committed {
			applied++
			applyCh <- ApplyMsg{true, entry.Command, applied}
		}
	}
}

func (r *Raft) forEachPeer(action func(peer int)) {
	for peer := range r.peers {
		if peer != r.me {
			action(peer)
		}
	}
}

// call sends a request, and handles the reply if the term is still the same.
func (r *Raft) call(peer, term int, method string, args interface{}, handle func(success bool)) {
	var reply Reply
	if r.peers[peer].Call(method, args, &reply) {
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.seeTerm(reply.Term); r.Term == term {
			handle(reply.Success)
		}
	}
}

func (r *Raft) campaign() {
	r.Term, r.Vote = r.Term+1, r.me
	r.persist()
	r.resetDeadline()
	votes, last := 1, len(r.Log)-1
	r.forEachPeer(func(peer int) {
		go r.call(peer, r.Term, "Raft.RequestVote", VoteArgs{r.Term, r.me, last, r.Log[last].Term}, func(granted bool) {
			if granted {
				if votes++; votes == len(r.peers)/2+1 {
					r.lead()
				}
			}
		})
	})
}

func (r *Raft) lead() {
	fmt.Println("elected in term", r.Term)
	r.isLeader, r.next, r.match = true, make([]int, len(r.peers)), make([]int, len(r.peers))
	r.forEachPeer(func(peer int) { r.next[peer] = len(r.Log) })
	switch bug {
	case "deadlock":
		r.mu.Lock() // deadlock
	case "panic":
		r.match[len(r.peers)] = 0 // panic
	case "busy-loop":
		go func() {
			isLeader := true
			for isLeader { // busy-loop
				_, isLeader = r.GetState()
			}
		}()
	}
}

func (r *Raft) RequestVote(args VoteArgs, reply *Reply) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeTerm(args.Term)
	last := len(r.Log) - 1
	isUpToDate := args.LastTerm > r.Log[last].Term || args.LastTerm == r.Log[last].Term && args.LastIndex >= last
	if args.Term == r.Term && (r.Vote == -1 || r.Vote == args.Candidate) && isUpToDate {
		r.Vote, reply.Success = args.Candidate, true
		r.persist()
		r.resetDeadline()
	}
	reply.Term = r.Term
}

func (r *Raft) replicate(peer int) {
	previous := r.next[peer] - 1
	args := AppendArgs{r.Term, previous, r.Log[previous].Term, r.commit, append([]Entry(nil), r.Log[previous+1:]...)}
	go r.call(peer, r.Term, "Raft.AppendEntries", args, func(success bool) {
		if end := previous + len(args.Entries); !success {
			r.next[peer] = r.match[peer] + 1
		} else if end > r.match[peer] {
			r.match[peer], r.next[peer] = end, end+1
			r.tryCommit(end)
		}
	})
}

func (r *Raft) tryCommit(index int) {
	copies := 1
	r.forEachPeer(func(peer int) {
		if r.match[peer] >= index {
			copies++
		}
	})
	if 2*copies > len(r.peers) && r.Log[index].Term == r.Term && index > r.commit {
		r.commit = index
	}
}

func (r *Raft) AppendEntries(args AppendArgs, reply *Reply) { // late-save // early-reply
	r.mu.Lock()
	if bug != "early-reply" {
		defer r.mu.Unlock()
		r.appendEntries(args, reply, r.persist)
		return
	}
	done := make(chan struct{})
	go func() {
		defer r.mu.Unlock()
		r.appendEntries(args, reply, func() {})
		close(done)
		r.persist()
	}()
	<-done
}

func (r *Raft) appendEntries(args AppendArgs, reply *Reply, persist func()) {
	r.seeTerm(args.Term)
	if reply.Term = r.Term; args.Term < r.Term {
		return
	}
	r.resetDeadline()
	if args.PrevLogIndex >= len(r.Log) || r.Log[args.PrevLogIndex].Term != args.PrevLogTerm {
		return
	}
	if bug == "late-save" {
		persist()
	} else {
		defer persist()
	}
	for i, entry := range args.Entries {
		if index := args.PrevLogIndex + 1 + i; index == len(r.Log) || r.Log[index].Term != entry.Term {
			r.Log = append(r.Log[:index], entry)
		}
	}
	if end := args.PrevLogIndex + len(args.Entries); args.Commit > r.commit && args.Commit <= end {
		r.commit = args.Commit
	}
	reply.Success = true
}
