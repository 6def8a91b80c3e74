// Package mutant is copied into a mutated library. It switches on the mutant in LABRYS_MUTANT.
package mutant

import (
	"os"
	"strconv"

	"labrys.invalid/labrys/labrys-go"
)

var selected, _ = strconv.Atoi(os.Getenv("LABRYS_MUTANT"))

var isReported bool

// IsOn returns whether a mutant is selected, and reports the first time that it has an effect.
func IsOn(id int) bool {
	if id == selected && !isReported {
		isReported = true
		labrys.Bug("mutant").Probe(true)
	}
	return id == selected
}

// Pick returns the mutated value if the mutant is selected.
func Pick[T comparable](id int, original, mutated T) T {
	if original != mutated && IsOn(id) {
		return mutated
	}
	return original
}

// Bug replaces [labrys.Bug] in the patches of known bugs, so that all fixes are on.
type Bug string

func (Bug) IsFixed() bool { return true }

func (Bug) Probe(isFaulty bool) bool { return isFaulty }
