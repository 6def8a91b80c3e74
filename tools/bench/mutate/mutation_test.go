package main

import (
	"slices"
	"strings"
	"testing"
)

const example = `package p
func f(a int, ok bool) {
	if a < 0 { panic("negative") }
	logger.Info("next", a+1)
	if ok && a > 2 { g(a - 1) }
}
`

func TestMutatesOnlyProtocolCode(t *testing.T) {
	var got []string
	for _, m := range findMutations("p.go", example) {
		got = append(got, strings.TrimPrefix(m.String(), "p.go:5 f: "))
	}
	want := []string{
		"replace `ok && a > 2` with `true`",
		"replace `ok && a > 2` with `false`",
		"replace `ok` with `true`",
		"replace `a > 2` with `true`",
		"replace `a > 2` with `a >= 2`",
		"drop `g(a - 1)`",
		"replace `a - 1` with `a`",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got:\n%s", strings.Join(got, "\n"))
	}
}

func TestNestsMutantsAndKeepsLineNumbers(t *testing.T) {
	all := findMutations("p.go", example)
	for i := range all {
		all[i].id = i
	}
	text := all[0].with([]mutation{all[1], all[2], all[4], all[5], all[6]}, "p/mutant")
	want := "\tif mutant.Pick(1, mutant.Pick(2, ok, true) && mutant.Pick(4, a > 2, a >= 2), false) " +
		"{ if !mutant.IsOn(5) { g(mutant.Pick(6, a - 1, a)) } }"
	if got := strings.Split(text, "\n")[4]; got != want {
		t.Errorf("got %s", got)
	}
}
