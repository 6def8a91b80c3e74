// Package shared exports an adapter from a shared library, with which hunts are faster. Call [Export]
// in an init function, in a file that only this build includes, and put the result beside the program:
//
//	go build -buildmode=c-shared -tags=shared -o node.so
package shared

import "C"

import (
	"runtime"
	"runtime/debug"
	"unsafe"

	"labrys.invalid/labrys/labrys-go"
)

var host *labrys.Host

// Export takes the arguments of [labrys.Serve].
func Export(features string, start func(*labrys.Env) labrys.Node) {
	// With a single processor, the runtime would keep taking it away from the caller.
	runtime.GOMAXPROCS(2)
	debug.SetGCPercent(800)
	host = labrys.NewHost(features, start)
}

//export labrys_step
func labrys_step(memory *byte, length, capacity int32) int32 {
	buffer := unsafe.Slice(memory, capacity)
	if length > 0 {
		host.Step(string(buffer[:length-1]))
	}
	outputs := host.TakeOutputs()
	copy(buffer, outputs)
	return int32(len(outputs))
}
