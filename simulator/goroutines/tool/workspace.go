package main

import (
	"fmt"
	"go/build"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"sort"
	"strconv"
	"strings"
)

const (
	sdkModule   = "labrys.invalid/labrys/labrys-go"
	hookPackage = sdkModule + "/hook"
	nodePackage = "labrys/node"
)

// workspace is a GOPATH with a copy of every package that a program imports. Unlike a module, it can
// hold trees with and without go.mod, and libraries from any source.
type workspace struct {
	gopath, goroot string
	minorVersion   int
	// The directory in which imports are resolved.
	origin string
	// local returns the directory of a package that is resolved without Go's help, or "".
	local func(importPath string) string
	// edit instruments a file, given the original directory of its package.
	edit func(dir string, file *source)

	// The original directory of each copied package, by import path.
	originals map[string]string
	// The file and line of each instrumented statement.
	positions []string
}

func newWorkspace(origin string) *workspace {
	command := exec.Command("go", "env", "GOROOT", "GOVERSION")
	// In the user's directory, go.mod may select a newer toolchain.
	command.Dir, command.Stderr = origin, os.Stderr
	goroot, version, _ := strings.Cut(string(must(command.Output())), "\n")
	return &workspace{
		gopath:       must(filepath.Abs("gopath")),
		goroot:       goroot,
		minorVersion: minorVersion(version),
		origin:       origin,
		originals:    map[string]string{},
	}
}

func minorVersion(version string) int {
	match := regexp.MustCompile(`1\.(\d+)`).FindStringSubmatch(version)
	if match == nil {
		return 0
	}
	return must(strconv.Atoi(match[1]))
}

// bundledFile resolves a path relative to the simulator's directory.
func bundledFile(name string) string { return filepath.Join(os.Getenv("LABRYS_SIMULATOR"), name) }

// add copies a package and everything that it imports.
func (w *workspace) add(importPath, dir string, withTests bool) {
	w.originals[importPath] = dir
	context := build.Default
	context.CgoEnabled, context.GOROOT, context.ReleaseTags = false, w.goroot, nil
	for minor := 1; minor <= w.minorVersion; minor++ {
		context.ReleaseTags = append(context.ReleaseTags, fmt.Sprint("go1.", minor))
	}
	// The compiler reports any errors, with better messages.
	found, _ := context.ImportDir(dir, 0)
	files, imports := append(found.GoFiles, found.InvalidGoFiles...), found.Imports
	if withTests {
		files = append(append(files, found.TestGoFiles...), found.XTestGoFiles...)
		imports = append(append(imports, found.TestImports...), found.XTestImports...)
	}
	for _, name := range files {
		file := parse(filepath.Join(dir, name))
		file.resolveRelativeImports(importPath)
		w.edit(dir, file)
		if isForDebugger {
			// A debugger then shows the original, and not this copy.
			line := file.files.Position(file.tree.Package).Line
			file.replace(file.tree.Package, file.tree.Package, fmt.Sprintf("/*line %s:%d:1*/", file.name, line))
		}
		w.write(path.Join(importPath, name), file.edited())
	}
	for _, pattern := range append(append(found.SFiles, found.HFiles...), found.EmbedPatterns...) {
		w.copyMatches(dir, strings.TrimPrefix(pattern, "all:"), importPath)
	}
	for _, imported := range imports {
		if build.IsLocalImport(imported) {
			imported = path.Join(importPath, imported)
		}
		w.require(imported)
	}
}

func (w *workspace) require(importPath string) {
	// The SDK must match this tool, so compile adds the bundled one.
	isBundled := isWithin(importPath, sdkModule)
	if w.originals[importPath] != "" || isBundled || isDir(filepath.Join(w.goroot, "src", importPath)) {
		return
	}
	dir := w.local(importPath)
	if dir == "" {
		dir = w.find(importPath)
	}
	w.add(importPath, dir, false)
}

// find locates a library through the user's go.mod, or else in GOPATH.
func (w *workspace) find(importPath string) string {
	var problem strings.Builder
	if moduleFile(w.origin) != "" {
		command := exec.Command("go", "list", "-find", "-f", "{{.Dir}}", importPath)
		command.Dir, command.Stderr = w.origin, &problem
		if dir, err := command.Output(); err == nil {
			return strings.TrimSpace(string(dir))
		}
	}
	for _, root := range filepath.SplitList(build.Default.GOPATH) {
		if dir := filepath.Join(root, "src", importPath); isDir(dir) {
			return dir
		}
	}
	fail("%scannot find the library %s: run 'go get %[2]s' in %s, or install it in GOPATH",
		problem.String(), importPath, w.origin)
	return ""
}

// moduleFile returns the contents of the go.mod that applies to a directory, or "".
func moduleFile(dir string) string {
	for ; ; dir = filepath.Dir(dir) {
		if text, err := os.ReadFile(filepath.Join(dir, "go.mod")); err == nil || dir == filepath.Dir(dir) {
			return string(text)
		}
	}
}

// languageVersion returns the minor version of Go whose semantics apply in a directory, or 0.
func languageVersion(dir string) int {
	return minorVersion(regexp.MustCompile(`(?m)^go\s.*`).FindString(moduleFile(dir)))
}

// compile runs "go build" or "go test".
func (w *workspace) compile(verb string, args ...string) {
	w.copyMatches(bundledFile("../sdk/go"), "*", sdkModule)
	w.write(hookPackage+"/positions.go", fmt.Sprintf("package hook\n\nvar positions = %#v\n", w.positions))
	flags := []string{verb, "-trimpath", "-tags=faketime"}
	if overlay, isExact := w.writeOverlay(); isExact {
		flags = []string{verb, "-trimpath", "-tags=faketime,labrysexact", "-overlay=" + overlay}
	} else {
		warn("runs will not replay exactly with this build of Go 1.%d; use a release from 1.%d to 1.%d",
			w.minorVersion, minExactVersion, maxExactVersion)
	}
	// Timers changed in Go 1.23, and loop variables in Go 1.22. Both depend on go.mod, but Go 1.27 has only the new timers.
	debug := "randseednop=0"
	if w.minorVersion < 27 && languageVersion(w.origin) < 23 {
		debug += ",asynctimerchan=1"
	} else if w.minorVersion < 27 {
		debug += ",asynctimerchan=0"
	}
	check(os.WriteFile("godebug", []byte(debug), 0o644))
	var replacements []string
	for _, importPath := range w.packages() {
		dir := w.originals[importPath]
		compiler := "-gcflags=" + importPath + "="
		if isForDebugger {
			compiler += "-N -l "
		}
		if version := languageVersion(dir); version >= 22 && version <= w.minorVersion {
			compiler += fmt.Sprint("-lang=go1.", version)
		}
		flags = append(flags, compiler)
		replacements = append(replacements, path.Join("gopath/src", importPath)+"/", dir+"/")
	}
	command := exec.Command(filepath.Join(w.goroot, "bin", "go"), append(flags, args...)...)
	command.Env = append(os.Environ(), "GOROOT="+w.goroot, "GOPATH="+w.gopath, "GO111MODULE=off", "GOFLAGS=", "CGO_ENABLED=0")
	// Go refuses overlays in the module cache, where downloaded toolchains are.
	command.Env = append(command.Env, "GOTOOLCHAIN=local", "GOMODCACHE="+filepath.Join(w.gopath, "pkg/mod"))
	if w.minorVersion >= 26 && w.minorVersion <= maxExactVersion {
		// The order of a map whose keys are pointers depends on their addresses.
		command.Env = append(command.Env, "GOEXPERIMENT=norandomizedheapbase64")
	}
	if output, err := command.CombinedOutput(); err != nil {
		fail("%s", strings.NewReplacer(replacements...).Replace(string(output)))
	}
}

// packages returns the import paths of the copied packages, with each before its parents.
func (w *workspace) packages() (paths []string) {
	for importPath := range w.originals {
		paths = append(paths, importPath)
	}
	sort.Sort(sort.Reverse(sort.StringSlice(paths)))
	return paths
}

func (w *workspace) copyMatches(dir, pattern, importPath string) {
	files := os.DirFS(dir)
	for _, match := range must(fs.Glob(files, pattern)) {
		check(fs.WalkDir(files, match, func(name string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() {
				w.copy(filepath.Join(dir, name), path.Join(importPath, name))
			}
			return err
		}))
	}
}

func (w *workspace) copy(from, to string) { w.write(to, string(must(os.ReadFile(from)))) }

func (w *workspace) write(name, text string) {
	if !fs.ValidPath(name) {
		fail("cannot copy %s, which is outside of the tree", name)
	}
	file := filepath.Join(w.gopath, "src", name)
	check(os.MkdirAll(filepath.Dir(file), 0o755))
	check(os.WriteFile(file, []byte(text), 0o644))
}

func isWithin(importPath, root string) bool { return strings.HasPrefix(importPath+"/", root+"/") }

func isDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}
