package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"hash/crc32"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	isForDebugger = os.Getenv("LABRYS_BUILD") == "debug"
	isForProfile  = os.Getenv("LABRYS_BUILD") == "profile"

	generated = regexp.MustCompile(`(?m)^// Code generated .* DO NOT EDIT\.$`)
)

// writeProfileOverlay writes overlay.json, with which "go build" makes the libraries of a stepped
// adapter report their blocks. Only those in working trees do, because Go can't overlay the module cache.
func writeProfileOverlay(dir string) {
	format := `{{if and .DepOnly .Module (ne .Module.Path "` + sdkModule + `") (not (or .Module.Replace .Module).Version)}}` +
		`{{range .GoFiles}}{{$.Dir}}/{{println .}}{{end}}{{end}}`
	command := exec.Command("go", "list", "-buildvcs=false", "-deps", "-f", format)
	command.Dir, command.Stderr = dir, os.Stderr
	replacements := map[string]string{}
	for i, name := range strings.FieldsFunc(string(must(command.Output())), func(c rune) bool { return c == '\n' }) {
		file := parse(name)
		file.profile()
		replacements[name] = must(filepath.Abs(fmt.Sprint("overlay", i)))
		check(os.WriteFile(replacements[name], []byte(file.edited()), 0o644))
	}
	check(os.WriteFile("overlay.json", must(json.Marshal(map[string]interface{}{"Replace": replacements})), 0o644))
}

// profile makes each block of each function report that it runs.
func (s *source) profile() {
	base := filepath.Base(s.name)
	table := fmt.Sprintf("labrysBlocks%x", crc32.ChecksumIEEE([]byte(base)))
	var blocks []string
	// The probes of known bugs are our code, which a hint must not name.
	isSkipped := generated.MatchString(s.text) || strings.HasPrefix(base, "probe_")
	for _, declaration := range s.tree.Decls {
		if function, isFunction := declaration.(*ast.FuncDecl); isFunction && !isSkipped {
			for _, start := range blockStarts(function) {
				s.replace(start+1, start+1, fmt.Sprintf("%s[%d].Enter();", table, len(blocks)))
				name := fmt.Sprintf("%s@%s:%d", function.Name.Name, base, s.files.Position(start).Line)
				blocks = append(blocks, fmt.Sprintf("{Name: %q}", name))
			}
		}
	}
	if len(blocks) > 0 {
		s.replace(s.tree.Name.End(), s.tree.Name.End(), fmt.Sprintf("; import labrysprofile %q", sdkModule+"/profile"))
		s.text += fmt.Sprintf("\nvar %s = [...]labrysprofile.Block{%s}\n", table, strings.Join(blocks, ", "))
	}
}

// blockStarts returns the brace or colon before each list of statements.
func blockStarts(function *ast.FuncDecl) (starts []token.Pos) {
	holdsClauses := map[*ast.BlockStmt]bool{}
	ast.Inspect(function, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.SwitchStmt:
			holdsClauses[node.Body] = true
		case *ast.TypeSwitchStmt:
			holdsClauses[node.Body] = true
		case *ast.SelectStmt:
			holdsClauses[node.Body] = true
		case *ast.BlockStmt:
			if !holdsClauses[node] {
				starts = append(starts, node.Lbrace)
			}
		case *ast.CaseClause:
			starts = append(starts, node.Colon)
		case *ast.CommClause:
			starts = append(starts, node.Colon)
		}
		return true
	})
	return starts
}
