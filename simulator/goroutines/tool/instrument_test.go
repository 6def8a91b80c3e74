package main

import (
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// rewrite edits a file with the given declarations, and returns the edited declarations. The result
// must parse, and have the same number of lines.
func rewrite(t *testing.T, declarations string, edit func(*source)) string {
	t.Helper()
	file := parse(writeFile(filepath.Join(t.TempDir(), "raft.go"), "package raft\n"+declarations))
	edit(file)
	text := file.edited()
	if _, err := parser.ParseFile(token.NewFileSet(), "raft.go", text, 0); err != nil {
		t.Errorf("%v in:\n%s", err, text)
	}
	if strings.Count(text, "\n") != strings.Count(file.text, "\n") {
		t.Errorf("lines have moved in:\n%s", text)
	}
	header, rest, _ := strings.Cut(text, "\n")
	if strings.Contains(header, hookPackage) != strings.Contains(rest, "labryshook.") {
		t.Errorf("the import of the hook is missing or unused in:\n%s", text)
	}
	return strings.ReplaceAll(rest, "labryshook.", "")
}

func TestInstrumentsStatements(t *testing.T) {
	for statement, want := range map[string]string{
		"mu.Lock(); mu.Unlock()":         "Yield(0);mu.Lock(); mu.Unlock()",
		"rf.mu.RLock()":                  "Yield(0);rf.mu.RLock()",
		"file.Lock(mode)":                "file.Lock(mode)",
		"c <- 1":                         "Yield(0);c <- 1",
		"select { case c <- 1: d <- 2 }": "Yield(0);select { case c <- 1: Yield(1);d <- 2 }",
		"switch { case a: mu.Lock() }":   "switch { case a: Yield(0);mu.Lock() }",
		"go func() { work() }()":         "go func() {Yield(0); work() }()",

		"for {}":                     "for labrysLoop := NewLoop(0);;{labrysLoop.Next();}",
		"for ;; {}":                  "for labrysLoop := NewLoop(0);;{labrysLoop.Next();}",
		"for !done {}":               "for labrysLoop := NewLoop(0); !done;{labrysLoop.Next();}",
		"for ; a &&\nb; {}":          "for labrysLoop := NewLoop(0); a &&\nb;{labrysLoop.Next();}",
		"for ;\nok;\n{}":             "for labrysLoop := NewLoop(0); \nok;\n{labrysLoop.Next();}",
		"for{mu.Lock()}":             "for labrysLoop := NewLoop(0);;{labrysLoop.Next();Yield(1);mu.Lock()}",
		"outer: for { break outer }": "outer: for labrysLoop := NewLoop(0);;{labrysLoop.Next(); break outer }",
		"for i := 0; i < n; i++ {}":  "for i := 0; i < n; i++ {}",
		"for range c {}":             "for range c {}",
	} {
		got := rewrite(t, "func f() { "+statement+" }", new(workspace).instrument)
		if want = "func f() { " + want + " }"; got != want {
			t.Errorf("%s\n got: %s\nwant: %s", statement, got, want)
		}
	}
}

func TestSitesHaveTheirOriginalLines(t *testing.T) {
	w := new(workspace)
	rewrite(t, "func f() {\n\tmu.Lock()\n\n\tfor {\n\t}\n}", w.instrument)
	if want := []string{"raft.go:3", "raft.go:5"}; !reflect.DeepEqual(w.positions, want) {
		t.Errorf("got %v, want %v", w.positions, want)
	}
}

func TestResolvesRelativeImports(t *testing.T) {
	got := rewrite(t, `import ("sync"; rpc "../labrpc")`, func(file *source) { file.resolveRelativeImports("course/raft") })
	if want := `import ("sync"; rpc "course/labrpc")`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestEditsEachPartOfALabTree(t *testing.T) {
	const locks = "func f() { mu.Lock() }"
	const read = "func (p *Persister) ReadRaftState() { p.mu.Lock() }\n"
	for _, test := range []struct{ dir, text, want string }{
		{"/tree/raft", locks, "func f() { Yield(0);mu.Lock() }"},
		{"/tree/labgob", locks, locks},
		{"/tree-of-a-library/log", locks, locks},
		{"/tree/labrpc", "func (e *ClientEnd) Call(name string, a, r any) bool {}",
			"func (e *ClientEnd) Call(name string, a, r any) bool {if Call != nil { return Call(e, name, a, r) };}"},
		{"/tree/tester1", read + "func (p *Persister) SaveRaftState() {}",
			read + "func (p *Persister) SaveRaftState() {Yield(0);defer OnSave();}"},
	} {
		l := &lab{workspace: new(workspace), root: "/tree"}
		if got := rewrite(t, test.text, func(file *source) { l.editFile(test.dir, file) }); got != test.want {
			t.Errorf("%s\n got: %s\nwant: %s", test.dir, got, test.want)
		}
	}
}

func TestDisablesCallsThatStartThreads(t *testing.T) {
	got := rewrite(t, "func f() { runtime.GOMAXPROCS(4); signal.Notify(c, s) }", keepOneThread)
	if want := "func f() { Ignore(runtime.GOMAXPROCS,4); Ignore(signal.Notify,c, s) }"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestTracesLocksAndSends(t *testing.T) {
	for statement, want := range map[string]string{
		"rf.mu.Lock()":                   "Locking(&rf.mu);rf.mu.Lock();Locked(0, &rf.mu, true)",
		"rf.cond.Wait()":                 "rf.cond.Wait();Locked(0, &rf.cond, true)",
		"imported.Wait()":                "imported.Wait()",
		"locks[next()].Lock()":           "locks[next()].Lock()",
		"select { case c <- 1: d <- 2 }": "select { case c <- 1:;Sent(0, c); d <- 2;Sent(1, d); }",
	} {
		if got := rewrite(t, "func f() { "+statement+" }", new(workspace).trace); got != "func f() { "+want+" }" {
			t.Errorf("%s became %s", statement, got)
		}
	}
}
