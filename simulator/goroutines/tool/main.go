// This tool builds Go programs that run in deterministic virtual time, and hosts their processes for
// the simulator. It works in the current directory, and never changes the original sources.
package main

import (
	"fmt"
	"os"
)

const usage = `usage:
  tool lab DIR     build the lab's Raft package in DIR as ./node
  tool lab-tests DIR
                   build the tests of that package as ./test
  tool test TEST   run the tests in the program TEST; see -help
  tool adapter DIR [PACKAGE | PREFIX/...]...
                   build the adapter in DIR as ./node, and instrument these packages
  tool profile DIR write overlay.json, with which the stepped adapter in DIR reports the code that runs
  tool             serve the simulator with processes of the node beside this tool`

func main() {
	switch args := os.Args[1:]; {
	case len(args) == 2 && args[0] == "lab":
		buildLab(args[1])
	case len(args) >= 2 && args[0] == "adapter":
		buildAdapter(args[1], args[2:])
	case len(args) == 0:
		host(nodeBeside(must(os.Executable())))
	case len(args) == 2 && args[0] == "profile":
		writeProfileOverlay(args[1])
	case len(args) == 2 && args[0] == "lab-tests":
		buildLabTests(args[1])
	case len(args) >= 2 && args[0] == "test":
		os.Exit(exitOffset + runLabTests(args[1], args[2:]))
	default:
		fail(usage)
	}
}

func fail(format string, args ...interface{}) {
	fmt.Fprintf(os.Stderr, format+"\n", args...)
	os.Exit(1)
}

// warn has Labrys show a message whenever it uses this build, or if the build fails.
func warn(format string, args ...interface{}) {
	message := fmt.Sprintf(format+"\n", args...)
	fmt.Fprint(os.Stderr, message)
	check(os.WriteFile("warnings.txt", []byte(message), 0o644))
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		fail("%v", err)
	}
}
