package main

import (
	"fmt"
	"strings"
	"testing"
)

// echo prints each input, and panics at a snapshot request.
type echo struct{ *Env }

func (e echo) OnMessage(from uint64, data []byte)   { e.Print(fmt.Sprintf("message %d %q", from, data)) }
func (e echo) OnTimer(id int)                       { e.Print(fmt.Sprint("timer ", id, " at ", e.Now)) }
func (e echo) OnRequest(id uint64, command string)  { e.OK(id, command) }
func (e echo) OnMembers(id uint64, voters []uint64) { e.Print(fmt.Sprint("members ", id, voters)) }
func (e echo) OnSnapshot(uint64)                    { panic(fmt.Sprintf("bad\npointer %p", e.Env)) }

// feed starts node 1, and returns its environment and the outputs for one more input.
func feed(start, line string) (*Env, string) {
	nodes, out := map[uint64]*Env{}, new(output)
	for _, each := range []string{"1 0 start " + start, line} {
		step(each, nodes, func(env *Env) Node { return echo{env} }, out)
	}
	return nodes[1], string(out.buffer)
}

func TestParsesTheStartOfANode(t *testing.T) {
	env, _ := feed("-7 1,2,3 path=a%20b%2520=c%0A empty= @log=AQI= @vote=-", "1 0 timer 0")
	got := fmt.Sprintf("%v %q %v", env.Voters, env.Settings, env.Files)
	if want := `[1 2 3] map["empty":"" "path":"a b%20=c\n"] map[log:[1 2] vote:[]]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestDispatchesInputs(t *testing.T) {
	for line, want := range map[string]string{
		"1 5000 timer 7":          "print timer 7 at 5µs",
		"1 0 message 2 aGk=":      `print message 2 "hi"`,
		"1 0 message 2 -":         `print message 2 ""`,
		"1 0 request 9 cas k - v": "ok 9 cas k - v",
		"1 0 members 9 2,3":       "print members 9 [2 3]",
		"1 0 stop":                "",
	} {
		if _, got := feed("0 1", line); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

func TestPanicIsACrashWithoutAddressesOrDirectories(t *testing.T) {
	_, got := feed("0 1", "1 0 snapshot 9")
	if !strings.HasPrefix(got, "crash panic: bad\tpointer 0x?\tat ") || !strings.Contains(got, "OnSnapshot(labrys_test.go:") ||
		strings.Contains(got, "/") {
		t.Errorf("got %q", got)
	}
}

func TestEncodesOutputs(t *testing.T) {
	env := &Env{out: new(output)}
	env.Send(2, []byte("hi"), Summary{Kind: "vote-response", Term: 3, OK: true})
	env.Send(2, nil, Summary{})
	env.SetTimer(1, -5)
	env.ReportVoters([]uint64{1, 2}, nil)
	env.ReportViolation("Log Matching", "two\nlines")
	want := "send 2 aGk= vote-response 3 0 0 1\nsend 2 -\ntimer 1 0\nvoters 1,2 -\nviolation Log_Matching two lines"
	if got := string(env.out.buffer); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRecoversFromEveryTornWrite(t *testing.T) {
	first := AppendRecord(nil, []byte("abc"))
	both := AppendRecord(first, []byte("defg"))
	for size := len(first); size <= len(both); size++ {
		want := `["abc"] replace log AAAAA2FiYw==`
		if size == len(first) {
			want = `["abc"] `
		} else if size == len(both) {
			want = `["abc" "defg"] `
		}
		env := &Env{Files: map[string][]byte{"log": both[:size]}, out: new(output)}
		records := env.RecoverRecords("log")
		if got := fmt.Sprintf("%q %s", records, env.out.buffer); got != want {
			t.Errorf("%d bytes: got %s, want %s", size, got, want)
		}
	}
}

func TestStoreExecutesCommands(t *testing.T) {
	var store Store
	for _, each := range [][2]string{
		{"get k", "-"}, {"cas k 1 2", "false"}, {"cas k - 1", "true"}, {"cas k - 2", "false"},
		{"get k", "1"}, {"put k 3", ""}, {"get k", "3"}, {"get other", "-"},
	} {
		if got := store.Apply(each[0]); got != each[1] {
			t.Fatalf("%s: got %q, want %q", each[0], got, each[1])
		}
	}
}

func TestDigestDependsOnlyOnTheContents(t *testing.T) {
	var original, restored Store
	for _, command := range []string{"put b 1", "put a 2", "put b 3"} {
		original.Apply(command)
	}
	restored.Apply("put stale 4")
	restored.Restore(original.Snapshot())
	if restored.Digest() != original.Digest() || restored.Apply("get b") != "3" || restored.Apply("get stale") != "-" {
		t.Errorf("got %v, want %v", restored, original)
	}
	if restored.Apply("put a 5"); restored.Digest() == original.Digest() {
		t.Error("different contents have the same digest")
	}
}
