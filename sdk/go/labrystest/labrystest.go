// Package labrystest runs regression tests with [Replay], and supports unit tests of adapters.
package labrystest

import (
	"strings"

	"labrys.invalid/labrys/labrys-go"
	"labrys.invalid/labrys/labrys-go/internal/wire"
)

// Recorder records the outputs of an environment.
type Recorder struct {
	Env *labrys.Env

	host    *labrys.Host
	outputs []byte
}

// NewRecorder starts node 1 of the voters 1, 2 and 3, with these files.
func NewRecorder(files map[string][]byte) *Recorder {
	r := new(Recorder)
	r.host = labrys.NewHost("", func(env *labrys.Env) labrys.Node {
		r.Env, env.Files = env, files
		return nil
	})
	r.host.Step("1 0 start 0 1,2,3")
	r.host.TakeOutputs()
	return r
}

// Outputs returns the lines of all outputs so far.
func (r *Recorder) Outputs() string {
	r.outputs = append(r.outputs, r.host.TakeOutputs()...)
	return strings.TrimSuffix(string(r.outputs), "\n")
}

// File returns the contents of a file after all writes so far, synced or not.
func (r *Recorder) File(name string) []byte {
	data := append([]byte(nil), r.Env.Files[name]...)
	for _, line := range strings.Split(r.Outputs(), "\n") {
		in := wire.Input{Rest: line}
		if kind, file := in.Word(), in.Word(); file == name {
			switch kind {
			case "append":
				data = append(data, wire.DecodeData(in.Rest)...)
			case "replace":
				data = wire.DecodeData(in.Rest)
			case "delete":
				data = nil
			}
		}
	}
	return data
}
