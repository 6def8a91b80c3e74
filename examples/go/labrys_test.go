package raft_test

import (
	"flag"
	"os"
	"os/exec"
	"testing"
)

// The Labrys adapter is a separate module, whose regression tests "go test ./..." would skip.
func TestLabrysRegressions(t *testing.T) {
	// Without this log, Go does not cache the result. It can't see what the command below reads.
	if log := flag.Lookup("test.testlogfile"); log != nil {
		_ = os.Remove(log.Value.String())
	}
	if _, err := os.Stat("labrys/testdata/labrys"); os.IsNotExist(err) || testing.Short() {
		t.Skip("no regression tests, or -short")
	}
	command := exec.Command("go", "test", "-timeout=0", "-v", "./...")
	command.Dir = "labrys"
	command.Env = append(os.Environ(), "GOWORK=")
	output, err := command.CombinedOutput()
	t.Logf("%s", output)
	if err != nil {
		t.Fatal(err)
	}
}
