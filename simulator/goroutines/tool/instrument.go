package main

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
)

// source is a Go file with pending edits. No edit adds or removes a line, so line numbers stay the same.
type source struct {
	name, text string
	files      *token.FileSet
	tree       *ast.File
	edits      []edit
	usesHook   bool
}

type edit struct {
	start, end int
	text       string
}

func parse(name string) *source {
	s := &source{name: name, text: string(must(os.ReadFile(name))), files: token.NewFileSet()}
	s.tree = must(parser.ParseFile(s.files, name, s.text, 0))
	return s
}

func (s *source) offset(position token.Pos) int { return s.files.PositionFor(position, false).Offset }

func (s *source) textOf(node ast.Node) string {
	return s.text[s.offset(node.Pos()):s.offset(node.End())]
}

func (s *source) replace(start, end token.Pos, text string) {
	text += strings.Repeat("\n", strings.Count(s.text[s.offset(start):s.offset(end)], "\n"))
	s.edits = append(s.edits, edit{s.offset(start), s.offset(end), text})
}

// insert adds code that uses the package hook, as labryshook.
func (s *source) insert(position token.Pos, format string, args ...interface{}) {
	s.replace(position, position, fmt.Sprintf(format, args...))
	if !s.usesHook {
		s.usesHook = true
		s.replace(s.tree.Name.End(), s.tree.Name.End(), fmt.Sprintf("; import labryshook %q", hookPackage))
	}
}

func (s *source) edited() string {
	sort.SliceStable(s.edits, func(i, j int) bool { return s.edits[i].start < s.edits[j].start })
	var result strings.Builder
	done := 0
	for _, e := range s.edits {
		result.WriteString(s.text[done:e.start] + e.text)
		done = e.end
	}
	return result.String() + s.text[done:]
}

// resolveRelativeImports replaces imports such as "../labrpc", which GOPATH does not allow.
func (s *source) resolveRelativeImports(importPath string) {
	for _, spec := range s.tree.Imports {
		if imported := must(strconv.Unquote(spec.Path.Value)); build.IsLocalImport(imported) {
			s.replace(spec.Path.Pos(), spec.Path.End(), strconv.Quote(path.Join(importPath, imported)))
		}
	}
}

// site returns the index by which the package hook knows a statement.
func (w *workspace) site(s *source, node ast.Node) int {
	w.positions = append(w.positions, fmt.Sprintf("%s:%d", filepath.Base(s.name), s.files.Position(node.Pos()).Line))
	return len(w.positions) - 1
}

// instrument adds the calls that delay goroutines and detect busy loops.
func (w *workspace) instrument(s *source) {
	if isForProfile {
		s.profile()
	}
	ast.Inspect(s.tree, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.BlockStmt:
			w.addYields(s, node.List)
		case *ast.CaseClause:
			w.addYields(s, node.Body)
		case *ast.CommClause:
			w.addYields(s, node.Body)
		case *ast.GoStmt:
			if function, isLiteral := node.Call.Fun.(*ast.FuncLit); isLiteral {
				s.insert(function.Body.Lbrace+1, "labryshook.Yield(%d);", w.site(s, node))
			}
		case *ast.ForStmt:
			w.watchLoop(s, node)
		}
		return true
	})
}

func (w *workspace) addYields(s *source, statements []ast.Stmt) {
	for _, statement := range statements {
		if synchronizes(statement) {
			s.insert(statement.Pos(), "labryshook.Yield(%d);", w.site(s, statement))
		}
	}
}

func synchronizes(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.SendStmt, *ast.SelectStmt:
		return true
	}
	_, method := methodCall(statement)
	return method == "Lock" || method == "RLock"
}

// methodCall returns the parts of a statement of the form "receiver.method()", or else zero values.
func methodCall(statement ast.Stmt) (receiver ast.Expr, method string) {
	if expression, isExpression := statement.(*ast.ExprStmt); isExpression {
		if call, isCall := expression.X.(*ast.CallExpr); isCall && len(call.Args) == 0 {
			if selector, isMethod := call.Fun.(*ast.SelectorExpr); isMethod {
				return selector.X, selector.Sel.Name
			}
		}
	}
	return nil, ""
}

// watchLoop rewrites "for CONDITION {" as "for loop := NewLoop(); CONDITION; { loop.Next()".
func (w *workspace) watchLoop(s *source, loop *ast.ForStmt) {
	if loop.Init != nil || loop.Post != nil {
		return
	}
	afterFor := loop.For + token.Pos(len("for"))
	s.insert(afterFor, " labrysLoop := labryshook.NewLoop(%d);", w.site(s, loop))
	if loop.Cond == nil {
		s.replace(afterFor, loop.Body.Lbrace, ";")
	} else {
		s.replace(afterFor, loop.Cond.Pos(), " ")
		s.replace(loop.Cond.End(), loop.Body.Lbrace, ";")
	}
	s.insert(loop.Body.Lbrace+1, "labrysLoop.Next();")
}
