//go:build !labrysexact

package hook

// IsExact is whether a seed always produces the same schedule.
const IsExact = false

func seedRuntime(uint64) {}
