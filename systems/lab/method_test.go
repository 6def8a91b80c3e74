package main

import (
	"reflect"
	"testing"

	"labrys.invalid/labrys/labrys-go"
)

// student has RPC handlers with unusual names.
type student struct{}

type voteArgs struct{ CandidateTerm, LastLogTerm int }

type voteReply struct {
	CurrentTerm int64
	VoteGranted bool
}

type appendArgs struct {
	LeaderTerm, PrevIdx, PrevTerm int
	Logs                          []testEntry
}

type ambiguousArgs struct{ Term, CurrentTerm int }

func (*student) AskForVote(*voteArgs, *voteReply)                {}
func (*student) RequestPreVote(*voteArgs, *voteReply)            {}
func (*student) HandleHeartbeat(*appendArgs, *struct{ Ok bool }) {}
func (*student) InstallSnapshot(*ambiguousArgs, *voteReply)      {}

func handler(name string) *method {
	m := new(method)
	m.Method, _ = reflect.TypeOf(new(student)).MethodByName(name)
	m.identify()
	return m
}

func TestSummarizesOnlyUnambiguousRequests(t *testing.T) {
	summarizes = true
	for _, test := range []struct {
		handler string
		args    interface{}
		want    labrys.Summary
	}{
		{"AskForVote", &voteArgs{5, 4}, labrys.Summary{Kind: "vote-request", Term: 5, Index: labrys.UnknownIndex}},
		{"AskForVote", &voteArgs{-1, 4}, labrys.Summary{}},
		{"RequestPreVote", &voteArgs{5, 4}, labrys.Summary{}},
		{"HandleHeartbeat", &appendArgs{5, 9, 4, nil}, labrys.Summary{Kind: "append-request", Term: 5, Index: 9, LogTerm: 4}},
		// Gob matches fields by name, so the caller may use another type.
		{"HandleHeartbeat", struct{ Other, LeaderTerm int }{1, 5}, labrys.Summary{Kind: "append-request", Term: 5, Index: labrys.UnknownIndex}},
		{"InstallSnapshot", &ambiguousArgs{5, 5}, labrys.Summary{}},
	} {
		if got := handler(test.handler).summarize(reflect.ValueOf(test.args)); got != test.want {
			t.Errorf("%s(%v): got %v, want %v", test.handler, test.args, got, test.want)
		}
	}
}

func TestVoteFromALaterTermDoesNotCount(t *testing.T) {
	for reply, want := range map[voteReply]bool{{5, true}: true, {4, true}: true, {6, true}: false, {5, false}: false} {
		if got := handler("AskForVote").isAccepted(labrys.Summary{Term: 5}, reflect.ValueOf(reply)); got != want {
			t.Errorf("%v in term 5: got %v", reply, got)
		}
	}
}

func TestFindsTheLastEntryOfARequest(t *testing.T) {
	args := &appendArgs{PrevIdx: 9, Logs: []testEntry{{1, nil}, {1, commandPrefix + "7 get k"}}}
	if command, index := handler("HandleHeartbeat").lastEntry(reflect.ValueOf(args)); command != commandPrefix+"7 get k" || index != 11 {
		t.Errorf("got %q at index %d", command, index)
	}
}

func TestDescribesFramesOfPackagesWithDots(t *testing.T) {
	for function, want := range map[string]string{
		"6.5840/raft.(*Raft).ticker.func1": "ticker.func1 (raft.go:7)",
		"raft.Make":                        "Make (raft.go:7)",
	} {
		if got := describeFrame(function, "6.5840/raft/raft.go:7"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
