package main

import (
	"os"
	"path/filepath"
	"strings"
)

// measuresCoverage adds counters to the instrumented packages, and lets nodes write them when they stop.
var measuresCoverage = os.Getenv("LABRYS_COVERAGE") == "true"

// buildAdapter builds the adapter in a directory, and instruments the given packages. Each is an
// import path, optionally followed by "=" and the directory to use for it.
func buildAdapter(dir string, packages []string) {
	if !filepath.IsAbs(dir) || !isDir(dir) {
		fail("%s is not the absolute path of a directory; use {here} in the system file", dir)
	}
	w := newWorkspace(dir)
	sources, instrumented := map[string]string{}, map[string]bool{}
	for _, argument := range packages {
		importPath, source, _ := strings.Cut(argument, "=")
		if source == "" {
			source = w.find(importPath)
		} else if !filepath.IsAbs(source) || !isDir(source) {
			fail("cannot find %s in %s: give the absolute path of its source", importPath, source)
		}
		sources[importPath], instrumented[source] = source, true
	}
	w.local = func(importPath string) string { return sources[importPath] }
	w.edit = func(dir string, file *source) {
		if instrumented[dir] {
			w.instrument(file)
		}
	}
	w.add(nodePackage, dir, false)
	// Go writes counters only if the main package has some too.
	covered := nodePackage
	for importPath := range sources {
		covered += "," + importPath
		if w.originals[importPath] == "" {
			fail("the adapter in %s does not import %s", dir, importPath)
		}
	}
	flags := []string{"-o", "node"}
	if measuresCoverage {
		flags = append(flags, "-coverpkg="+covered)
	}
	w.compile("build", append(flags, nodePackage)...)
}
