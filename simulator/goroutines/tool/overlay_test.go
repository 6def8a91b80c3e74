package main

import (
	"encoding/json"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// installedToolchain returns an empty workspace for the Go on the PATH. The tests of the package hook
// check how its patched runtime behaves.
func installedToolchain(t *testing.T) *workspace {
	w := newWorkspace(".")
	w.gopath = t.TempDir()
	if w.minorVersion < minExactVersion || w.minorVersion > maxExactVersion {
		t.Fatalf("Go 1.%d is not supported: check the patches, and update maxExactVersion", w.minorVersion)
	}
	return w
}

func readRuntime(goroot, name string) string {
	return string(must(os.ReadFile(filepath.Join(goroot, "src", "runtime", name))))
}

func writeFile(name, text string) string {
	check(os.MkdirAll(filepath.Dir(name), 0o755))
	check(os.WriteFile(name, []byte(text), 0o644))
	return name
}

// copyRuntime copies the files that are patched to another GOROOT, and makes the workspace use it.
func copyRuntime(w *workspace, goroot string) {
	for _, p := range w.patches() {
		writeFile(filepath.Join(goroot, "src", "runtime", p.file), readRuntime(w.goroot, p.file))
	}
	w.goroot = goroot
}

func TestEveryPatchMatchesTheInstalledRuntime(t *testing.T) {
	w := installedToolchain(t)
	for _, p := range w.patches() {
		matches := regexp.MustCompile(p.pattern).FindAllString(readRuntime(w.goroot, p.file), -1)
		// Only hashes are seeded and computed in more than one place.
		if len(matches) == 0 || len(matches) > 1 && p.file != "alg.go" && !strings.HasPrefix(p.file, mapsDir) {
			t.Errorf("%s matches %d times in %s", p.pattern, len(matches), p.file)
		}
	}
}

func TestPatchedRuntimeParsesAndKeepsLineNumbers(t *testing.T) {
	w := installedToolchain(t)
	path, isExact := w.writeOverlay()
	if !isExact {
		t.Fatal("the runtime was not patched")
	}
	var overlay struct{ Replace map[string]string }
	check(json.Unmarshal(must(os.ReadFile(path)), &overlay))
	for _, p := range w.patches() {
		original := readRuntime(w.goroot, p.file)
		patched := string(must(os.ReadFile(overlay.Replace[filepath.Join(w.goroot, "src", "runtime", p.file)])))
		if _, err := parser.ParseFile(token.NewFileSet(), p.file, patched, 0); err != nil {
			t.Error(err)
		}
		if patched == original || strings.Count(patched, "\n") != strings.Count(original, "\n") {
			t.Errorf("%s is unchanged, or its lines have moved", p.file)
		}
	}
}

func TestRuntimeIsNotPatchedIfAnyPatternIsMissing(t *testing.T) {
	w := installedToolchain(t)
	copyRuntime(w, t.TempDir())
	for _, p := range w.patches() {
		file, original := filepath.Join(w.goroot, "src", "runtime", p.file), readRuntime(w.goroot, p.file)
		writeFile(file, regexp.MustCompile(p.pattern).ReplaceAllString(original, "changed"))
		if _, isExact := w.writeOverlay(); isExact {
			t.Errorf("the runtime was patched without %s", p.pattern)
		}
		writeFile(file, original)
	}
	if _, isExact := w.writeOverlay(); !isExact {
		t.Error("the intact copy was not patched")
	}
}

func TestUnknownVersionsAreNotPatched(t *testing.T) {
	w := installedToolchain(t)
	for _, w.minorVersion = range []int{0, minExactVersion - 1, maxExactVersion + 1} {
		if _, isExact := w.writeOverlay(); isExact {
			t.Errorf("Go 1.%d was patched", w.minorVersion)
		}
	}
}

func TestMinorVersion(t *testing.T) {
	for text, want := range map[string]int{"go1.19": 19, "go1.21.11\n": 21, "go1.23rc1": 23, "devel go1.24-3f1.5": 24, "": 0} {
		if got := minorVersion(text); got != want {
			t.Errorf("minorVersion(%q) = %d, want %d", text, got, want)
		}
	}
}

func TestLanguageVersionComesFromTheEnclosingModule(t *testing.T) {
	root := t.TempDir()
	writeFile(filepath.Join(root, "go.mod"), "module example/v1.5\n\ntoolchain go1.24.1\n\ngo 1.22\n")
	if got := languageVersion(filepath.Join(root, "src", "raft")); got != 22 {
		t.Errorf("got %d, want 22", got)
	}
}
