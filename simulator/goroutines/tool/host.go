package main

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"

	"labrys.invalid/labrys/labrys-go/internal/wire"
)

const (
	frameHeaderSize = 16
	maxFrameSize    = 64 << 20
	// Further output of a step is discarded.
	maxPrintedBytes = 256 << 10
	maxStackFrames  = 5
)

var (
	addresses = regexp.MustCompile(`0x[0-9a-f]{6,}|goroutine \d+`)
	panicLine = regexp.MustCompile(`(?m)^(panic|fatal error): .*`)
	// The runtime's own failures.
	outOfResources = regexp.MustCompile(`(?m)^fatal error: .*(out of memory|cannot allocate memory|newosproc)`)
	stackFrame     = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(\S+:\d+)`)
)

// process is a running node.
type process struct {
	pid           int
	stdin, stdout wire.Pipe
	in            *bufio.Reader
	dir           string
	// What the node has printed during the current step.
	printed []byte
}

// relay passes the simulator's inputs to one process per node. It turns their standard output and
// standard error into "print" outputs, and their exits into crashes.
type relay struct {
	program   string
	processes map[uint64]*process
	out       wire.Output
}

// newRelay returns a relay whose output is the first line of the protocol.
func newRelay(program string) *relay {
	debug.SetGCPercent(800)
	r := &relay{program: program, processes: map[uint64]*process{}}
	probe, hello := launch(program, 0)
	if hello == nil {
		fail("the node ended before it could be started: %s", probe.describeExit())
	}
	probe.stop()
	r.out.Begin(string(bytes.TrimSpace(hello)))
	return r
}

// prepare returns the node and the kind of an input, and launches a process for a start.
func (r *relay) prepare(line string) (node uint64, kind string) {
	words := wire.Input{Rest: line[:len(line)-1]}
	node, _, kind = words.Number(), words.Word(), words.Word()
	if kind == "start" && r.processes[node] == nil {
		r.processes[node], _ = launch(r.program, words.Number())
	}
	return node, kind
}

func (r *relay) step(line string) {
	if node, kind := r.prepare(line); kind == "stop" {
		r.processes[node].stop()
		delete(r.processes, node)
	} else {
		r.processes[node].step(line, &r.out)
	}
}

// host serves the simulator over its pipes.
func host(program string) {
	runtime.GOMAXPROCS(1)
	// The stack of the relay would not explain a hang.
	signal.Ignore(syscall.SIGQUIT)
	r := newRelay(program)
	inputs, outputs, err := wire.Connect()
	check(err)
	in := bufio.NewReaderSize(inputs, 1<<16)
	for outputs.Send(r.out.Take()) == nil {
		line, err := in.ReadString('\n')
		if err != nil {
			break
		}
		if strings.HasPrefix(line, wire.Debug) {
			node, _ := r.prepare(line[len(wire.Debug):])
			r.out.Begin("delve").Number(uint64(r.processes[node].pid))
			continue
		}
		r.step(line)
		r.out.Begin("done")
	}
}

func nodeBeside(file string) string { return filepath.Join(filepath.Dir(file), "node") }

// environment returns the variables of a process that runs in virtual time.
func environment(program string, seed uint64) []string {
	settings := string(must(os.ReadFile(filepath.Join(filepath.Dir(program), "godebug"))))
	return append([]string{
		fmt.Sprint("LABRYS_SEED=", seed),
		"GOMAXPROCS=1",
		"GOGC=off",
		"GODEBUG=asyncpreemptoff=1,gcstoptheworld=1,gcshrinkstackoff=1,adaptivestackstart=0," + settings,
	}, os.Environ()...)
}

// launch starts a node in an empty directory, and returns its first line; nil if it has exited.
func launch(program string, seed uint64) (*process, []byte) {
	stdin, stdout := pipe(), pipe()
	p := &process{stdin: wire.Pipe(stdin[1]), stdout: wire.Pipe(stdout[0]), dir: must(os.MkdirTemp(filepath.Dir(program), "node"))}
	p.in = bufio.NewReaderSize(p.stdout, 1<<14)
	files := []uintptr{uintptr(stdin[0]), uintptr(stdout[1]), uintptr(stdout[1])}
	p.pid = must(syscall.ForkExec(program, []string{"node"}, &syscall.ProcAttr{
		Dir: p.dir, Env: environment(program, seed), Files: files,
	}))
	// While these are open, the exit of the node goes unnoticed.
	check(syscall.Close(stdin[0]))
	check(syscall.Close(stdout[1]))
	return p, p.readOutputs()
}

func pipe() (ends [2]int) {
	check(syscall.Pipe(ends[:]))
	syscall.CloseOnExec(ends[0])
	syscall.CloseOnExec(ends[1])
	return ends
}

func (p *process) step(line string, out *wire.Output) {
	if p.pid == 0 {
		return
	}
	// If the process has exited, reading says so.
	_ = p.stdin.Send([]byte(line))
	outputs := p.readOutputs()
	if len(p.printed) > 0 {
		for _, text := range strings.Split(strings.TrimSuffix(p.printedText(), "\n"), "\n") {
			out.Begin("print").Text(text)
		}
	}
	if outputs == nil {
		out.Begin("crash").Text(p.describeExit())
	} else if len(outputs) > 0 {
		out.Begin(string(outputs[:len(outputs)-1]))
	}
	p.printed = p.printed[:0]
}

// printedText returns what was printed, without anything that may differ in a replay.
func (p *process) printedText() string {
	if !bytes.Contains(p.printed, []byte("0x")) {
		return string(p.printed)
	}
	return addresses.ReplaceAllStringFunc(string(p.printed), func(match string) string {
		return strings.TrimRight(match, "0123456789abcdef") + "?"
	})
}

// readOutputs returns the outputs of a step, or nil if the process has exited. Until then, it collects
// the frames in which the runtime wraps whatever the process prints.
func (p *process) readOutputs() []byte {
	var header [frameHeaderSize]byte
	for {
		if _, err := io.ReadFull(p.in, header[:]); err != nil {
			return nil
		}
		size := binary.BigEndian.Uint32(header[12:])
		if header[0] != 0 || size > maxFrameSize {
			fail("a node sent an invalid frame, which starts with %q", header)
		}
		data := make([]byte, size)
		if _, err := io.ReadFull(p.in, data); err != nil {
			return nil
		}
		if header[2] == 'L' {
			return data
		}
		if len(p.printed) > maxPrintedBytes {
			// Keep the end, which may be a panic.
			p.printed = append(p.printed[:0], p.printed[len(p.printed)-maxPrintedBytes/2:]...)
		}
		p.printed = append(p.printed, data...)
	}
}

// describeExit returns the panic and the top of its stack, or else the last line of output.
func (p *process) describeExit() string {
	status, text := p.wait(), strings.TrimSpace(p.printedText())
	if status.Signaled() && status.Signal() == syscall.SIGKILL || outOfResources.MatchString(text) {
		// The machine ran out of memory or threads, which is not a finding. The simulator knows this exit code.
		os.Exit(128 + int(syscall.SIGKILL))
	}
	found := panicLine.FindStringIndex(text)
	if found == nil {
		return fmt.Sprintf("exited with code %d after printing: %s", status.ExitStatus(), text[strings.LastIndex(text, "\n")+1:])
	}
	// Later paragraphs describe other goroutines.
	_, stack, _ := strings.Cut(text[found[1]:], "\n\n")
	stack, _, _ = strings.Cut(stack, "\n\n")
	description, count := text[found[0]:found[1]], 0
	for _, frame := range stackFrame.FindAllStringSubmatch(stack, -1) {
		file := frame[2]
		if count < maxStackFrames && p.isUserCode(file) {
			description += fmt.Sprintf("\tat %s(%s)", path.Base(frame[1]), path.Base(file))
			count++
		}
	}
	return description
}

// isUserCode returns whether a file is in neither the SDK nor the standard library, whose panics are
// the fault of their callers. In a build for a debugger, only such files have absolute paths.
func (p *process) isUserCode(file string) bool {
	return filepath.IsAbs(file) || !isWithin(file, sdkModule) && isDir(filepath.Join(p.dir, "../gopath/src", path.Dir(file)))
}

func (p *process) wait() (status syscall.WaitStatus) {
	for {
		if _, err := syscall.Wait4(p.pid, &status, 0, nil); err != syscall.EINTR {
			p.pid = 0
			return status
		}
	}
}

func (p *process) stop() {
	if p == nil {
		return
	}
	if p.pid != 0 && !measuresCoverage {
		check(syscall.Kill(p.pid, syscall.SIGKILL))
	}
	// A node exits at the end of its input.
	check(syscall.Close(int(p.stdin)))
	if p.pid != 0 {
		p.wait()
	}
	check(syscall.Close(int(p.stdout)))
	check(os.RemoveAll(p.dir))
}
