package hook

import (
	"fmt"
	"os"
	"runtime/pprof"
	"time"
)

const (
	// The course allows each test two minutes.
	testTimeout = 3 * time.Minute
	// The tool recognizes a timeout by this exit code.
	timeoutExitCode = 124

	// About the times that labrpc and labgob take on a slow machine.
	minCallTime, maxCallTime = 50 * time.Microsecond, 250 * time.Microsecond
	timePerSavedByte         = 30 * time.Nanosecond
)

// savingUntil is the time at which all saves so far are complete.
var savingUntil time.Duration

// StartTest prepares a process that runs one of a lab's own tests.
func StartTest() {
	// Computation takes no virtual time. Short delays stand in for it, and vary the schedule.
	MaxShortDelay = 200 * time.Microsecond
	OnBusyLoop = func(position string) { fmt.Printf("labrys: slowing down the busy loop at %s\n", position) }
	if !IsExact {
		fmt.Println("labrys: with this Go toolchain, a seed repeats a run only by chance")
	}
	time.AfterFunc(testTimeout, func() {
		// This format lists identical stacks once, with their number.
		_ = pprof.Lookup("goroutine").WriteTo(os.Stdout, 1)
		fmt.Printf("labrys: still running after %v of virtual time\n", testTimeout)
		os.Exit(timeoutExitCode)
	})
}

// ChargeCall precedes each RPC. Code that batches entries depends on RPCs being slower than Start.
func ChargeCall() { time.Sleep(minCallTime + random.below(maxCallTime-minCallTime)) }

// ChargeSave precedes each save, as if all nodes encoded their state on one processor. Otherwise tests
// that submit commands as fast as possible would build far longer logs than in real time.
func ChargeSave(size int) {
	now := time.Since(start)
	if savingUntil < now {
		savingUntil = now
	}
	savingUntil += time.Duration(size) * timePerSavedByte
	time.Sleep(savingUntil - now)
}

// Ignore replaces a call of the given function that would start another thread.
func Ignore(function interface{}, args ...interface{}) int { return 1 }
