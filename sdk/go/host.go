package labrys

import (
	"bufio"
	"fmt"
	"math/rand"
	"os"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"time"

	"labrys.invalid/labrys/labrys-go/internal/wire"
	"labrys.invalid/labrys/labrys-go/profile"
)

// Serve connects to Labrys and hosts all nodes until the connection closes. The features are
// separated by spaces. It calls start whenever a node starts or restarts.
func Serve(features string, start func(*Env) Node) {
	// A single thread with blocking system calls has the fastest round trips.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(800)
	inputs, outputs, err := wire.Connect()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	in := bufio.NewReaderSize(inputs, 1<<16)
	host := NewHost(features, start)
	for outputs.Send(host.TakeOutputs()) == nil {
		line, err := in.ReadString('\n')
		if err != nil {
			return
		}
		if strings.HasPrefix(line, wire.Debug) {
			host.out.Begin("delve").Number(uint64(os.Getpid()))
			continue
		}
		host.Step(strings.TrimSuffix(line, "\n"))
		profile.Report(host.out)
		host.out.Begin("done")
	}
}

// Host runs nodes without a connection, for drivers and tests. Adapters use Serve.
type Host struct {
	start func(*Env) Node
	nodes map[uint64]*Env
	out   *wire.Output
}

// NewHost returns a host whose first output declares the features.
func NewHost(features string, start func(*Env) Node) *Host {
	return &Host{start, map[uint64]*Env{}, new(wire.Output).Begin("labrys 1").Text(features)}
}

// TakeOutputs returns the lines since its last call. They are valid until the next output.
func (h *Host) TakeOutputs() []byte {
	profile.Report(h.out)
	return h.out.Take()
}

// Step handles one input. A panic crashes the node, but not the program.
func (h *Host) Step(line string) {
	defer func() {
		if cause := recover(); cause != nil {
			h.out.Begin("crash").Text(describePanic(cause))
		}
	}()
	in := wire.Input{Rest: line}
	id, now, kind := in.Number(), time.Duration(in.Number()), in.Word()
	switch kind {
	case "start":
		env := newEnv(id, now, &in, h.out)
		h.nodes[id], current = env, env
		env.node = h.start(env)
	case "stop":
		delete(h.nodes, id)
	default:
		env := h.nodes[id]
		env.Now, current = now, env
		dispatch(env.node, kind, &in)
	}
}

var unescape = strings.NewReplacer("%25", "%", "%20", " ", "%0A", "\n")

func newEnv(id uint64, now time.Duration, in *wire.Input, out *wire.Output) *Env {
	env := &Env{ID: id, Now: now, Settings: map[string]string{}, Files: map[string][]byte{}, out: out}
	env.Rand = rand.New(rand.NewSource(int64(in.Number())))
	env.Voters = in.List()
	for in.Rest != "" {
		key, value, _ := strings.Cut(in.Word(), "=")
		if strings.HasPrefix(key, "@") {
			env.Files[key[1:]] = wire.DecodeData(value)
		} else {
			env.Settings[key] = unescape.Replace(value)
		}
	}
	return env
}

func dispatch(node Node, kind string, in *wire.Input) {
	switch id := in.Number(); kind {
	case "message":
		node.OnMessage(id, wire.DecodeData(in.Rest))
	case "timer":
		node.OnTimer(int(id))
	case "request":
		node.OnRequest(id, in.Rest)
	case "synced":
		node.(SyncHandler).OnSynced(id)
	case "members":
		node.(MembersHandler).OnMembers(id, in.List(), in.List())
	case "campaign":
		node.(CampaignHandler).OnCampaign(id)
	case "closed":
		node.(ConnectionHandler).OnClosed(id, in.Number() != 0)
	case "transfer":
		node.(TransferHandler).OnTransfer(id, in.Number())
	case "snapshot":
		node.(SnapshotHandler).OnSnapshot(id)
	default:
		panic("unknown input " + kind)
	}
}

// describePanic returns the cause and the top of the stack, without anything that differs between
// runs or machines, such as addresses and directories.
func describePanic(cause interface{}) string {
	text := "panic: " + regexp.MustCompile(`0x[0-9a-f]{6,}`).ReplaceAllString(fmt.Sprint(cause), "0x?")
	text = strings.ReplaceAll(strings.TrimSpace(text), "\n", "\t")
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers)])
	for count, more := 0, true; more && count < 8; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if isUserCode(frame.Function) {
			text += fmt.Sprintf("\tat %s(%s:%d)", path.Base(frame.Function), path.Base(frame.File), frame.Line)
			count++
		}
	}
	return text
}

// isUserCode returns whether a function is in neither this module nor the standard library, whose
// panics are the fault of their callers.
func isUserCode(function string) bool {
	isIn := func(root string) bool {
		return strings.HasPrefix(function, root+".") || strings.HasPrefix(function, root+"/")
	}
	if first, _, hasSlash := strings.Cut(function, "/"); hasSlash && strings.Contains(first, ".") {
		return !isIn(reflect.TypeOf(Env{}).PkgPath())
	}
	// The path of a local module need not start with a domain.
	if build, ok := debug.ReadBuildInfo(); ok {
		for _, module := range append(build.Deps, &build.Main) {
			if isIn(module.Path) || isIn(strings.ReplaceAll(module.Path, ".", "%2e")) {
				return true
			}
		}
	}
	return isIn("main")
}
