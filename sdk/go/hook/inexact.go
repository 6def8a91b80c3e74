//go:build !labrysexact

package hook

// IsExact is whether a seed always produces the same schedule.
const IsExact = false

func seedRuntime(uint64) {}

// Goroutine returns 0, because an unpatched runtime does not expose the IDs of goroutines.
func Goroutine() uint64 { return 0 }
