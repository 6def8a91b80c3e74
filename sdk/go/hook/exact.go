//go:build labrysexact

package hook

import "runtime"

// IsExact is whether a seed always produces the same schedule.
const IsExact = true

func seedRuntime(seed uint64) { runtime.LabrysSeed(seed) }

// Goroutine returns the ID of the calling goroutine.
func Goroutine() uint64 { return runtime.LabrysGoroutine() }
