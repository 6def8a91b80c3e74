package main

import (
	"fmt"
	"go/ast"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// lab is a tree of the MIT labs. The Raft package and labrpc are siblings in every year.
type lab struct {
	*workspace
	raftDir, root string
	// The prefix of the import paths of the tree's own packages; empty without go.mod.
	prefix string
}

func newLab(raftDir string) *lab {
	l := &lab{workspace: newWorkspace(raftDir), raftDir: raftDir, root: filepath.Dir(raftDir)}
	for _, name := range must(filepath.Glob(filepath.Join(raftDir, "*.go"))) {
		for _, spec := range parse(name).tree.Imports {
			imported := must(strconv.Unquote(spec.Path.Value))
			if path.Base(imported) == "labrpc" && !strings.HasPrefix(imported, ".") {
				l.prefix = strings.TrimSuffix(imported, "labrpc")
			}
		}
	}
	l.local = func(importPath string) string {
		if dir := filepath.Join(l.root, strings.TrimPrefix(importPath, l.prefix)); isDir(dir) {
			return dir
		}
		return ""
	}
	l.edit = l.editFile
	return l
}

func (l *lab) raftPackage() string { return l.prefix + filepath.Base(l.raftDir) }

func (l *lab) editFile(dir string, file *source) {
	switch relative := strings.TrimPrefix(dir, l.root+"/"); {
	case relative == dir || relative == "labgob":
	case relative == "labrpc":
		for _, method := range methods(file, "ClientEnd", "Call$") {
			var names []string
			for _, field := range append(method.Recv.List, method.Type.Params.List...) {
				for _, name := range field.Names {
					names = append(names, name.Name)
				}
			}
			file.insert(method.Body.Lbrace+1, "if labryshook.Call != nil { return labryshook.Call(%s) };", strings.Join(names, ", "))
		}
	case len(methods(file, "Persister", "ReadRaftState")) > 0:
		for _, method := range methods(file, "Persister", "Save") {
			// Goroutines that the caller has already woken may run before the state is saved.
			file.insert(method.Body.Lbrace+1, "labryshook.Yield(%d);defer labryshook.OnSave();", l.site(file, method))
		}
	default:
		l.instrument(file)
	}
}

// methods returns the methods of a type whose names start with a pattern.
func methods(file *source, receiver, pattern string) (found []*ast.FuncDecl) {
	for _, declaration := range file.tree.Decls {
		method, isFunction := declaration.(*ast.FuncDecl)
		if isFunction && method.Recv != nil && file.textOf(method.Recv.List[0].Type) == "*"+receiver &&
			regexp.MustCompile("^"+pattern).MatchString(method.Name.Name) {
			found = append(found, method)
		}
	}
	return found
}

// buildLab builds the lab adapter with a tree's Raft.
func buildLab(raftDir string) {
	l := newLab(raftDir)
	l.edit = func(dir string, file *source) {
		if dir == raftDir && len(methods(file, "Persister", "ReadRaftState")) == 0 {
			l.trace(file)
		}
		l.editFile(dir, file)
	}
	l.require(l.raftPackage())
	l.add(nodePackage, bundledFile("../systems/lab"), false)
	l.write(nodePackage+"/tree.go", fmt.Sprintf(`package main

import tree %q

var makeRaft, raftPrototype = tree.Make, new(tree.Raft)
`, l.raftPackage()))
	l.compile("build", "-o", "node", nodePackage)
}
