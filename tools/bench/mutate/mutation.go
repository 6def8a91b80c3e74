package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

var (
	// Calls that are not part of the protocol: diagnostics, assertions, locks and our probes.
	incidentalCall = regexp.MustCompile(`(?i)^(panic$|trace|assert|fmt\.)|logger\b|metrics\.|saturation\.|\.R?(Un)?lock$|\.Probe$|\.IsFixed$`)
	// Functions that only describe or validate.
	incidentalFunction = regexp.MustCompile(`^(String|Describe|validate)$`)

	shifted = map[token.Token]token.Token{token.LSS: token.LEQ, token.LEQ: token.LSS, token.GTR: token.GEQ, token.GEQ: token.GTR}
)

type source struct {
	name, text string
	files      *token.FileSet
	tree       *ast.File
}

// mutation replaces an expression, or drops a statement if the replacement is empty.
type mutation struct {
	*source
	id          int
	function    string
	node        ast.Node
	replacement string
}

func (m mutation) String() string {
	change := fmt.Sprintf("replace `%s` with `%s`", m.textOf(m.node), m.replacement)
	if m.replacement == "" {
		change = fmt.Sprintf("drop `%s`", m.textOf(m.node))
	}
	return fmt.Sprintf("%s:%d %s: %s", m.name, m.files.Position(m.node.Pos()).Line, m.function, change)
}

// findMutations returns all mutations of a file, each before those within its node.
func findMutations(name, text string) (all []mutation) {
	s := &source{name: name, text: text, files: token.NewFileSet()}
	var err error
	s.tree, err = parser.ParseFile(s.files, name, text, 0)
	check(err)
	for _, declaration := range s.tree.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && !incidentalFunction.MatchString(function.Name.Name) {
			ast.Inspect(function, func(node ast.Node) bool {
				if s.isIncidental(node) {
					return false
				}
				mutate(s, node, func(target ast.Node, replacement string) {
					if !s.isIncidental(target) {
						all = append(all, mutation{s, 0, function.Name.Name, target, replacement})
					}
				})
				return true
			})
		}
	}
	return all
}

// mutate adds the mutations of a node and its direct children.
func mutate(s *source, node ast.Node, add func(target ast.Node, replacement string)) {
	var statements []ast.Stmt
	switch node := node.(type) {
	case *ast.BlockStmt:
		statements = node.List
	case *ast.CaseClause:
		statements = node.Body
	case *ast.CommClause:
		statements = node.Body
	case *ast.IfStmt:
		add(node.Cond, "true")
		add(node.Cond, "false")
	case *ast.BinaryExpr:
		if operator, isBound := shifted[node.Op]; isBound {
			add(node, fmt.Sprintf("%s %s %s", s.textOf(node.X), operator, s.textOf(node.Y)))
		} else if node.Op == token.LAND || node.Op == token.LOR {
			neutral := fmt.Sprint(node.Op == token.LAND)
			add(node.X, neutral)
			add(node.Y, neutral)
		} else if (node.Op == token.ADD || node.Op == token.SUB) && s.textOf(node.Y) == "1" {
			add(node, s.textOf(node.X))
		}
	}
	for _, statement := range statements {
		switch statement := statement.(type) {
		case *ast.ExprStmt, *ast.IncDecStmt, *ast.SendStmt:
			add(statement, "")
		case *ast.AssignStmt:
			if statement.Tok != token.DEFINE {
				add(statement, "")
			}
		}
	}
}

func (s *source) isIncidental(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.CallExpr:
		_, isLiteral := node.Fun.(*ast.FuncLit)
		return !isLiteral && incidentalCall.MatchString(s.textOf(node.Fun))
	case *ast.ExprStmt:
		return s.isIncidental(node.X)
	case *ast.UnaryExpr:
		return s.isIncidental(node.X)
	case *ast.IfStmt:
		return node.Else == nil && !slices.ContainsFunc(node.Body.List, func(each ast.Stmt) bool { return !s.isIncidental(each) })
	}
	return false
}

// with returns the text of the file with mutations, which are in the order of findMutations.
func (s *source) with(mutations []mutation, runtime string) string {
	before := map[int]string{s.offset(s.tree.Name.End()): fmt.Sprintf("; import %q", runtime)}
	after := map[int]string{}
	for _, m := range mutations {
		prefix, suffix := "mutant.Pick(%d, ", ", "+m.replacement+")"
		if m.replacement == "" {
			prefix, suffix = "if !mutant.IsOn(%d) { ", " }"
		}
		before[s.offset(m.node.Pos())] += fmt.Sprintf(prefix, m.id)
		after[s.offset(m.node.End())] = suffix + after[s.offset(m.node.End())]
	}
	var result strings.Builder
	for i := range len(s.text) {
		result.WriteString(after[i] + before[i] + s.text[i:i+1])
	}
	return result.String()
}

func (s *source) offset(position token.Pos) int { return s.files.Position(position).Offset }

// textOf returns the text of a node on one line.
func (s *source) textOf(node ast.Node) string {
	return strings.Join(strings.Fields(s.text[s.offset(node.Pos()):s.offset(node.End())]), " ")
}
