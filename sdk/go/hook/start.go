//go:build faketime

package hook

import (
	cryptorand "crypto/rand"
	"os"
	"runtime"
	"runtime/debug"
	"strconv"
	"time"
)

const (
	maxGarbage = 2 << 20
	// Endless recursion crashes long before it exhausts the memory.
	maxStack = 32 << 20
)

func init() {
	seed, _ := strconv.ParseUint(os.Getenv("LABRYS_SEED"), 10, 64)
	random = generator(seed)
	seedRuntime(random.next())
	runtime.MemProfileRate = 0
	debug.SetMaxStack(maxStack)
	cryptorand.Reader = &random
	// Programs often seed their generators from the clock, which must differ between nodes.
	time.Sleep(random.below(1000 * time.Hour))
	start = time.Now()
	Reseed()
	debug.SetGCPercent(-1)
	go collectGarbage()
}

// collectGarbage replaces the automatic collector, whose timing would affect the schedule.
func collectGarbage() {
	var stats runtime.MemStats
	for live := uint64(0); ; {
		time.Sleep(500*time.Millisecond + 333*time.Nanosecond)
		if runtime.ReadMemStats(&stats); stats.HeapAlloc > 2*live+maxGarbage {
			runtime.GC()
			runtime.ReadMemStats(&stats)
			live = stats.HeapAlloc
		}
	}
}
