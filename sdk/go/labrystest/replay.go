package labrystest

import (
	"errors"
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// Replay runs the regression tests that "labrys keep" has written to testdata/labrys beside a system
// file, each as a subtest. It skips the test if there are none. The output of a failed test is kept in
// a temporary directory.
//
// It uses the program that the variable LABRYS names, or else labrys on the PATH, or else the
// installation that .labrys links to. The test fails if that program or the system file is missing.
// Go never caches the result.
func Replay(t *testing.T, systemFile string) {
	t.Helper()
	disableCache(t)
	if _, err := os.Stat(systemFile); err != nil {
		t.Fatalf("%v; give the path of the system file from the test's directory", err)
	}
	program, err := findLabrys(filepath.Dir(systemFile))
	if err != nil {
		t.Fatalf("cannot find Labrys: %v; put labrys on the PATH, or set LABRYS to its path", err)
	}
	directory := filepath.Join(filepath.Dir(systemFile), "testdata", "labrys")
	entries, err := os.ReadDir(directory)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	isEmpty := true
	for _, entry := range entries {
		if name := strings.TrimSuffix(entry.Name(), ".json"); name != entry.Name() {
			isEmpty = false
			t.Run(name, func(t *testing.T) { replayFile(t, program, filepath.Join(directory, entry.Name())) })
		}
	}
	if isEmpty {
		t.Skipf("%s has no regression tests; add one with 'labrys keep'", directory)
	}
}

// disableCache is needed because Go can't see which files Labrys reads and compiles. It caches a result
// only together with the log of the files that the test itself has used.
func disableCache(t *testing.T) {
	if log := flag.Lookup("test.testlogfile"); log != nil && log.Value.String() != "" {
		if err := os.Remove(log.Value.String()); err != nil && !errors.Is(err, fs.ErrNotExist) {
			t.Fatalf("cannot disable the test cache: %v; use -count=1", err)
		}
	}
}

func findLabrys(directory string) (string, error) {
	if program := os.Getenv("LABRYS"); program != "" {
		return exec.LookPath(program)
	}
	if program, err := exec.LookPath("labrys"); err == nil {
		return program, nil
	}
	return exec.LookPath(filepath.Join(directory, ".labrys", "labrys"))
}

func replayFile(t *testing.T, program, file string) {
	runs, err := os.MkdirTemp("", "regression-")
	if err != nil {
		t.Fatal(err)
	}
	output, err := exec.Command(program, "replay", "--trust", file, "--out", runs).CombinedOutput()
	if err != nil {
		t.Fatalf("labrys replay --trust %s: %v\n%s", file, err, output)
	}
	t.Logf("%s", output)
	if err := os.RemoveAll(runs); err != nil {
		t.Error(err)
	}
}
