package labrys_test

import (
	"encoding/binary"
	"fmt"
	"regexp"
	"testing"

	"labrys.invalid/labrys/labrys-go"
)

func startAndPanic(env *labrys.Env) labrys.Node { panic(fmt.Sprintf("bad\npointer %p", env)) }

func TestPanicInTheStandardLibraryStartsAtItsCaller(t *testing.T) {
	host := labrys.NewHost("", func(env *labrys.Env) labrys.Node {
		binary.BigEndian.PutUint64(env.Files["missing"], 1)
		return nil
	})
	host.Step("1 0 start 0 1")
	if got := host.TakeOutputs(); !regexp.MustCompile(`\ncrash [^\t]*\tat labrys-go_test\.`).Match(got) {
		t.Errorf("got %q", got)
	}
}

func TestPanicIsACrashWithoutAddressesOrDirectories(t *testing.T) {
	host := labrys.NewHost("", startAndPanic)
	host.Step("1 0 start 0 1")
	want := `\ncrash panic: bad\tpointer 0x\?\tat labrys-go_test.startAndPanic\(host_test.go:\d+\)\tat labrys-go_test.Test[^/]*$`
	if got := host.TakeOutputs(); !regexp.MustCompile(want).Match(got) {
		t.Errorf("got %q", got)
	}
}
