package main

import (
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"sort"
	"strings"
	"sync"
	"syscall"
	"time"
)

// The exit codes of Labrys, plus an offset that distinguishes them from failures of this tool.
const (
	exitOffset                                                       = 10
	exitValid, exitInvalid, exitVacuous, exitInconclusive, exitUsage = 0, 1, 3, 4, 64
)

const (
	// Lines with this prefix replace each other on the terminal.
	progressPrefix = "\x00"
	// Further failures of a test are listed by their seeds only.
	maxDetailedFailures = 3

	maxRuns, maxParallel = 1000000, 1024
	defaultCPULimit      = time.Minute
)

var (
	testName = regexp.MustCompile(`(?m)^Test\w*$`)
	partName = regexp.MustCompile(`^(?i)[23]([A-D])$`)
	noteLine = regexp.MustCompile(`(?m)^labrys: .*\n`)
)

// tally holds the results of one test.
type tally struct {
	counts   [outcomeCount]int
	cpuTime  time.Duration
	problems []testRun
}

// runLabTests runs the tests of a binary from buildLabTests. On a signal, it stops and prints
// the results so far.
func runLabTests(path string, args []string) int {
	program := &testProgram{path: path, stop: make(chan struct{})}
	flags := flag.NewFlagSet("test", flag.ExitOnError)
	selection := flags.String("tests", "", "a part, a test, or a regular expression")
	runs := flags.Int("runs", 1, "runs of each test")
	parallel := flags.Int("parallel", 1, "concurrent runs")
	seed := flags.Uint64("seed", 0, "seed of the first run of each test")
	command := flags.String("command", "", "start of the command that replays a run")
	flags.DurationVar(&program.cpuLimit, "cpu-limit", defaultCPULimit, "CPU time of one run")
	check(flags.Parse(args))
	if *runs < 1 || *runs > maxRuns || *parallel < 1 || *parallel > maxParallel {
		fmt.Fprintf(os.Stderr, "labrys: --runs must be from 1 to %d, and --parallel from 1 to %d\n", maxRuns, maxParallel)
		return exitUsage
	}
	if program.cpuLimit != defaultCPULimit {
		*command += fmt.Sprintf(" --cpu-limit %dms", program.cpuLimit.Milliseconds())
	}
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGPIPE)
	go func() {
		// Standard input ends if Labrys is killed.
		_, _ = io.Copy(io.Discard, os.Stdin)
		signals <- syscall.SIGHUP
	}()
	go func() {
		<-signals
		close(program.stop)
	}()

	listing := program.execute(*seed, io.Discard, "-test.list=^Test")
	if !listing.state.Success() {
		fail("the tests failed to start (%v):\n%s", listing.state, listing.output)
	}
	all := testName.FindAllString(string(listing.output), -1)
	tests := selectTests(all, *selection)
	if len(tests) == 0 {
		fmt.Fprintf(os.Stderr, "labrys: no test matches '%s'; the tests are: %s\n", *selection, strings.Join(all, ", "))
		return exitUsage
	}
	fmt.Printf("%sRunning %s, %s each, from seed %d\n\n", noteLine.Find(listing.output), count(len(tests), "test"), count(*runs, "run"), *seed)
	echo := io.Discard
	if len(tests) == 1 && *runs == 1 {
		echo = os.Stdout
	}
	start, total := time.Now(), len(tests)**runs
	tallies := program.runAll(tests, total, *parallel, *seed, echo)
	sum := printTable(tests, tallies)
	printProblems(tests, tallies, *command)
	return printVerdict(sum, total, time.Since(start))
}

func selectTests(all []string, selection string) (selected []string) {
	// The number of the Raft lab depends on the year.
	pattern, err := regexp.Compile(partName.ReplaceAllString(selection, "(?i)[23]$1$$"))
	for _, name := range all {
		if name == selection {
			return []string{name}
		}
		if err == nil && pattern.MatchString(name) {
			selected = append(selected, name)
		}
	}
	return selected
}

// runAll takes the tests in turn, so that partial results cover all of them.
func (p *testProgram) runAll(tests []string, total, parallel int, seed uint64, echo io.Writer) []tally {
	tallies := make([]tally, len(tests))
	var lock sync.Mutex
	var workers sync.WaitGroup
	started, done, problems := 0, 0, 0
	work := func() {
		defer workers.Done()
		lock.Lock()
		defer lock.Unlock()
		for started < total {
			t := &tallies[started%len(tests)]
			run := testRun{test: tests[started%len(tests)], seed: seed + uint64(started/len(tests))}
			started++
			lock.Unlock()
			p.run(&run, echo)
			lock.Lock()
			select {
			case <-p.stop:
				return
			default:
			}
			done++
			t.counts[run.outcome]++
			t.cpuTime += run.cpuTime
			if run.outcome != passed && run.outcome != skipped {
				problems++
				t.problems = append(t.problems, run)
			}
			if echo == io.Discard {
				fmt.Printf("%s%d/%d runs, %d did not pass\n", progressPrefix, done, total, problems)
			} else {
				fmt.Println()
			}
		}
	}
	for i := 0; i < parallel; i++ {
		workers.Add(1)
		go work()
	}
	workers.Wait()
	return tallies
}

func (t *tally) runs() (runs int) {
	for _, n := range t.counts {
		runs += n
	}
	return runs
}

func printTable(tests []string, tallies []tally) (sum tally) {
	width := len("test")
	for _, name := range tests {
		if len(name) > width {
			width = len(name)
		}
	}
	fmt.Printf("%-*s  passed  failed    hung aborted skipped  CPU/run\n", width, "test")
	for i, t := range tallies {
		fmt.Printf("%-*s", width, tests[i])
		for outcome, n := range t.counts {
			fmt.Printf("%8d", n)
			sum.counts[outcome] += n
		}
		if sum.cpuTime += t.cpuTime; t.runs() > 0 {
			fmt.Printf("%6d ms", t.cpuTime.Milliseconds()/int64(t.runs()))
		}
		fmt.Println()
	}
	return sum
}

func printProblems(tests []string, tallies []tally, command string) {
	for i, t := range tallies {
		sort.Slice(t.problems, func(a, b int) bool { return t.problems[a].seed < t.problems[b].seed })
		for n, run := range t.problems {
			if n == 0 {
				fmt.Printf("\n%s\n", tests[i])
			}
			if n < maxDetailedFailures {
				fmt.Printf("  seed %d: %.200s\n    %s %s --seed %[1]d --runs 1\n", run.seed, run.reason, command, run.test)
				continue
			}
			if n == maxDetailedFailures {
				fmt.Print("  other seeds:")
			}
			fmt.Print(" ", run.seed)
		}
		if len(t.problems) > maxDetailedFailures {
			fmt.Println()
		}
	}
}

func printVerdict(sum tally, total int, elapsed time.Duration) int {
	verdict, code := "VALID", exitValid
	switch {
	case sum.counts[failed]+sum.counts[timedOut] > 0:
		verdict, code = "INVALID", exitInvalid
	case sum.counts[aborted] > 0 || sum.runs() < total:
		verdict, code = "INCONCLUSIVE", exitInconclusive
	case sum.counts[passed] == 0:
		verdict, code = "INCONCLUSIVE", exitVacuous
	}
	fmt.Printf("\n%s  %d of %s passed, in %.1f s (%.1f s of CPU time)\n",
		verdict, sum.counts[passed], count(sum.runs(), "run"), elapsed.Seconds(), sum.cpuTime.Seconds())
	if sum.runs() < total {
		fmt.Printf("  interrupted with %s to go\n", count(total-sum.runs(), "run"))
	}
	return code
}

func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
