//go:build labrysexact

package hook

import "runtime"

// IsExact is whether a seed always produces the same schedule.
const IsExact = true

func seedRuntime(seed uint64) { runtime.LabrysSeed(seed) }
