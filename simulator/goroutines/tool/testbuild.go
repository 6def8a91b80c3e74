package main

import (
	"fmt"
	"go/ast"
	"go/build"
	"path/filepath"
)

// buildLabTests builds the tests in a tree's Raft package, with the tree's own network and tester.
func buildLabTests(raftDir string) {
	l := newLab(raftDir)
	if isDir(filepath.Join(l.root, "tester1", "sockrpc")) {
		fail("the tests in %s run each server as a separate process, which is not possible in virtual time; "+
			"use 'labrys hunt', which does not need them", raftDir)
	}
	l.edit = func(dir string, file *source) {
		l.editFile(dir, file)
		keepOneThread(file)
		chargeTime(file)
	}
	l.add(l.raftPackage(), raftDir, true)
	l.write(l.raftPackage()+"/labrys_test.go", fmt.Sprintf("package %s\n\nimport labryshook %q\n\nfunc init() { labryshook.StartTest() }\n",
		must(build.ImportDir(raftDir, 0)).Name, hookPackage))
	l.compile("test", "-c", "-vet=off", "-o", "test", l.raftPackage())
}

// chargeTime makes the most expensive operations take virtual time.
func chargeTime(file *source) {
	for _, method := range methods(file, "ClientEnd", "Call$") {
		file.insert(method.Body.Lbrace+1, "labryshook.ChargeCall();")
	}
	for _, method := range methods(file, "Persister", "Save(RaftState|StateAndSnapshot)?$") {
		if state := method.Type.Params.List; len(state) > 0 && len(state[0].Names) > 0 {
			file.insert(method.Body.Lbrace+1, "labryshook.ChargeSave(len(%s));", state[0].Names[0].Name)
		}
	}
}

// keepOneThread disables the calls by which the course's testers would make the schedule depend on the
// operating system.
func keepOneThread(file *source) {
	ast.Inspect(file.tree, func(node ast.Node) bool {
		if call, isCall := node.(*ast.CallExpr); isCall && !call.Ellipsis.IsValid() {
			if name := file.textOf(call.Fun); name == "runtime.GOMAXPROCS" || name == "signal.Notify" {
				file.insert(call.Pos(), "labryshook.Ignore(")
				file.replace(call.Lparen, call.Lparen+1, ",")
			}
		}
		return true
	})
}
