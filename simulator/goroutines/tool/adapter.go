package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// measuresCoverage adds counters to the instrumented packages, and lets nodes write them when they stop.
var measuresCoverage = os.Getenv("LABRYS_COVERAGE") == "true"

// buildAdapter builds the adapter in a directory, and instruments the given packages. Each is an
// import path, which may end in "/..." to include the packages below it, except for the adapter.
func buildAdapter(dir string, patterns []string) {
	if !filepath.IsAbs(dir) || !isDir(dir) {
		fail("%s is not the absolute path of a directory; use {here} in the system file", dir)
	}
	w := newWorkspace(dir)
	adapter, dirs := listPackages(dir)
	// Go writes counters only if the main package has some too.
	covered, instrumented := adapter, map[string]bool{}
	for _, pattern := range patterns {
		root := strings.TrimSuffix(pattern, "/...")
		if root == pattern && dirs[pattern] == "" {
			fail("the adapter in %s does not import %s", dir, pattern)
		}
		for importPath, source := range dirs {
			if importPath == pattern || root != pattern && isWithin(importPath, root) && !isWithin(importPath, adapter) {
				covered += "," + importPath
				instrumented[source] = true
			}
		}
	}
	w.local = func(importPath string) string { return dirs[importPath] }
	w.edit = func(dir string, file *source) {
		if instrumented[dir] {
			w.instrument(file)
		}
	}
	// Under its own import path, the adapter may use the library's internal packages.
	w.add(adapter, dir, false)
	flags := []string{"-o", "node"}
	if measuresCoverage {
		flags = append(flags, "-coverpkg="+covered)
	}
	w.compile("build", append(flags, adapter)...)
}

// listPackages returns the import path of the package in a directory, and the directories of all
// packages that it needs.
func listPackages(dir string) (importPath string, dirs map[string]string) {
	command := exec.Command("go", "list", "-buildvcs=false", "-deps", "-f", "{{.ImportPath}} {{.Dir}}")
	command.Dir, command.Stderr, command.Env = dir, os.Stderr, append(os.Environ(), "CGO_ENABLED=0")
	dirs = map[string]string{}
	// Each package is listed after its imports.
	for _, line := range strings.Split(strings.TrimSpace(string(must(command.Output()))), "\n") {
		importPath, dir, _ = strings.Cut(line, " ")
		dirs[importPath] = dir
	}
	return importPath, dirs
}
