package main

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	// As in the package hook.
	timeoutExitCode = 124
	// Only the end of a test's output is kept.
	maxTestOutput = 1 << 20
	maxTestMemory = 4 << 30
	// A test that is blocked in a system call uses neither virtual time nor CPU time.
	realTimePerCPUTime = 20
	limitPollInterval  = 200 * time.Millisecond
)

type outcome int

const (
	passed outcome = iota
	failed
	// The test did not end within its limit of virtual time.
	timedOut
	// A limit of real resources was reached, which says nothing certain about the Raft.
	aborted
	skipped
	outcomeCount
)

var (
	// These only select the line that summarizes a failure.
	failureLines = []*regexp.Regexp{
		regexp.MustCompile(`(?m)^(panic|fatal error|Fatal): .*`),
		regexp.MustCompile(`(?m)^    \w+\.go:\d+: .*`),
		regexp.MustCompile(`(?m)^.+`),
	}
	busyLoopLine = regexp.MustCompile(`busy loop at \S+`)
	raftFunction = regexp.MustCompile(`(?m)^\S*\braft1?\.(\S+)\(`)
)

// testRun is one run of one test, in a process of its own.
type testRun struct {
	test string
	seed uint64

	outcome outcome
	reason  string
	cpuTime time.Duration
}

// testProgram is a compiled test binary.
type testProgram struct {
	path     string
	cpuLimit time.Duration
	// Closing this channel kills all processes.
	stop chan struct{}
}

// execution is what a process of the test binary has done.
type execution struct {
	state  *os.ProcessState
	output []byte
	// The limit for which it was ended, if any.
	limit string
}

func (p *testProgram) run(run *testRun, echo io.Writer) {
	e := p.execute(run.seed, echo, "-test.run=^"+run.test+"$", "-test.v", "-test.paniconexit0")
	run.cpuTime = e.state.UserTime() + e.state.SystemTime()
	switch code := e.state.ExitCode(); {
	case e.limit != "":
		run.outcome, run.reason = aborted, e.limit
		if _, stacks, found := bytes.Cut(e.output, []byte("SIGQUIT")); found && raftFunction.Match(stacks) {
			run.reason += " in " + string(raftFunction.FindSubmatch(stacks)[1])
		}
	case code < 0:
		run.outcome, run.reason = aborted, "ended by "+e.state.String()
	case code == timeoutExitCode:
		run.outcome, run.reason = timedOut, "hangs: "+strings.TrimPrefix(lastMatch(failureLines[2], e.output), "labrys: ")
		if loop := lastMatch(busyLoopLine, e.output); loop != "" {
			run.reason += "; " + loop
		}
	case code != 0:
		run.outcome = failed
		for i := 0; run.reason == "" && i < len(failureLines); i++ {
			run.reason = lastMatch(failureLines[i], e.output)
		}
	case bytes.Contains(e.output, []byte("--- PASS: "+run.test+" ")):
		run.outcome = passed
	default:
		run.outcome = skipped
	}
}

func lastMatch(pattern *regexp.Regexp, text []byte) string {
	matches := pattern.FindAll(text, -1)
	if len(matches) == 0 {
		return ""
	}
	return string(bytes.TrimSpace(matches[len(matches)-1]))
}

// execute runs the binary in an empty directory, and copies its output to echo.
func (p *testProgram) execute(seed uint64, echo io.Writer, args ...string) (e execution) {
	dir := must(os.MkdirTemp(filepath.Dir(p.path), "run"))
	defer os.RemoveAll(dir)
	reader, writer, err := os.Pipe()
	check(err)
	defer reader.Close()
	process := must(os.StartProcess(p.path, append([]string{"test"}, args...), &os.ProcAttr{
		// The tester of 2025 would write a visualization of each failure.
		Dir: dir, Env: append([]string{"TMPDIR=" + dir, "VIS_ENABLE=never"}, environment(p.path, seed)...),
		Files: []*os.File{nil, writer, writer},
		// Ctrl-C must not look like a failure.
		Sys: &syscall.SysProcAttr{Setpgid: true},
	}))
	check(writer.Close())
	ended, limit := make(chan struct{}), make(chan string)
	go func() { limit <- p.enforceLimits(process, ended) }()
	e.output = readFrames(bufio.NewReaderSize(reader, 1<<16), echo)
	e.state = must(process.Wait())
	close(ended)
	e.limit = <-limit
	return e
}

// readFrames returns the end of a process's output, without the headers that faketime adds.
func readFrames(in *bufio.Reader, echo io.Writer) []byte {
	var text bytes.Buffer
	var header [16]byte
	both := io.MultiWriter(&text, echo)
	for {
		if _, err := io.ReadFull(in, header[:]); err != nil {
			return text.Bytes()
		}
		// If the frame is incomplete, the next read fails too.
		_, _ = io.CopyN(both, in, int64(binary.BigEndian.Uint32(header[12:])))
		if text.Len() > 2*maxTestOutput {
			text.Next(text.Len() - maxTestOutput)
		}
	}
}

// enforceLimits ends a process that exceeds a limit, and returns a description of that limit.
func (p *testProgram) enforceLimits(process *os.Process, ended chan struct{}) (limit string) {
	ticker := time.NewTicker(limitPollInterval)
	defer ticker.Stop()
	for polls, pollsOverLimit := time.Duration(1), 0; ; polls++ {
		select {
		case <-ended:
			return limit
		case <-p.stop:
			_ = process.Kill()
			return "interrupted"
		case <-ticker.C:
		}
		cpuTime, memory := resourceUsage(process.Pid)
		switch {
		case limit != "":
			if pollsOverLimit++; pollsOverLimit > 10 {
				_ = process.Kill()
			}
			continue
		case cpuTime > p.cpuLimit:
			limit = fmt.Sprintf("reached the limit of %v of CPU time", p.cpuLimit)
		case memory > maxTestMemory:
			limit = fmt.Sprintf("reached the limit of %d GiB of memory", maxTestMemory>>30)
		case polls*limitPollInterval > realTimePerCPUTime*p.cpuLimit:
			limit = fmt.Sprintf("reached the limit of %v of real time", realTimePerCPUTime*p.cpuLimit)
		default:
			continue
		}
		// Go prints the stacks, starting with that of the running goroutine.
		_ = process.Signal(syscall.SIGQUIT)
	}
}

// resourceUsage returns zeros on systems without /proc, where only the limit of real time applies.
func resourceUsage(pid int) (cpuTime time.Duration, memory int64) {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	fields := strings.Fields(string(stat))
	if len(fields) < 24 {
		return 0, 0
	}
	field := func(number int) int64 { return must(strconv.ParseInt(fields[number-1], 10, 64)) }
	return time.Duration(field(14)+field(15)) * 10 * time.Millisecond, field(24) * int64(os.Getpagesize())
}
