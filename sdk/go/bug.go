package labrys

import (
	"strings"
	"time"

	"labrys.invalid/labrys/labrys-go/internal/wire"
)

// Bug is the name of a known bug, for the probes with which Labrys patches a library. Adapters do
// not use it.
type Bug string

// current is the node that is taking a step.
var current *Env

// IsFixed returns whether the fix is switched on. That can happen at any step of a run.
func (b Bug) IsFixed() bool {
	if current.Settings["fixes"] == "watched" {
		current.out.Begin("probe").Text(string(b))
		return true
	}
	// Nothing is allocated here, because addresses can affect a run.
	for fixes := current.Settings["fixes"]; fixes != ""; {
		var fix string
		fix, fixes, _ = strings.Cut(fixes, "+")
		if name, times, _ := strings.Cut(fix, "@"); name == string(b) {
			return times == "" || current.Now >= timeOf(current.ID, times)
		}
	}
	return false
}

// Probe reports the faulty condition if it holds and the fix is off. It returns whether the fix must
// act: the condition holds, and the fix is on.
func (b Bug) Probe(isFaulty bool) bool {
	if !isFaulty || b.IsFixed() {
		return isFaulty
	}
	current.out.Begin("probe").Text(string(b))
	return false
}

// timeOf selects from a list with one time for each node.
func timeOf(node uint64, times string) time.Duration {
	var text string
	for ; node > 0; node-- {
		text, times, _ = strings.Cut(times, "@")
	}
	return time.Duration((&wire.Input{Rest: text}).Number())
}
