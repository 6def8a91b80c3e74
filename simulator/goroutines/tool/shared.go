//go:build shared

package main

// #cgo linux LDFLAGS: -ldl
// #cgo CFLAGS: -D_GNU_SOURCE
// #include <dlfcn.h>
//
// static inline const char *own_path(void) {
//   Dl_info info;
//   return dladdr(own_path, &info) ? info.dli_fname : "";
// }
import "C"

import (
	"runtime"
	"unsafe"
)

var sharedRelay *relay

// labrys_step runs the relay on the simulator's own thread, which halves the context switches of a step.
//
//export labrys_step
func labrys_step(memory *byte, length, capacity int32) int32 {
	buffer := unsafe.Slice(memory, capacity)
	if length == 0 {
		// With a single processor, the runtime would keep taking it away from the caller.
		runtime.GOMAXPROCS(2)
		sharedRelay = newRelay(nodeBeside(C.GoString(C.own_path())))
	} else {
		sharedRelay.step(string(buffer[:length]))
	}
	outputs := sharedRelay.out.Take()
	copy(buffer, outputs)
	return int32(len(outputs))
}
