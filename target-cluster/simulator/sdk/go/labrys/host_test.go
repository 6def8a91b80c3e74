package labrys_test

import (
	"fmt"
	"regexp"
	"testing"

	"labrys"
)

func startAndPanic(env *labrys.Env) labrys.Node { panic(fmt.Sprintf("bad\npointer %p", env)) }

func TestPanicIsACrashWithoutAddressesOrDirectories(t *testing.T) {
	host := labrys.NewHost("", startAndPanic)
	host.Step("1 0 start 0 1")
	want := `\ncrash panic: bad\tpointer 0x\?\tat labrys_test.startAndPanic\(host_test.go:\d+\)\tat labrys_test.Test[^/]*$`
	if got := host.TakeOutputs(); !regexp.MustCompile(want).Match(got) {
		t.Errorf("got %q", got)
	}
}
