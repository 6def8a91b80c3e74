package main

import (
	"fmt"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"sort"
	"strconv"
	"strings"

	"labrys.invalid/labrys/labrys-go/hook"
)

const maxFrames = 3

var (
	raftPackage = reflect.TypeOf(raftPrototype).Elem().PkgPath()
	callers     = map[[2 * maxFrames]uintptr]string{}
)

// describeCaller returns the functions in the Raft that have called ClientEnd.Call.
func describeCaller() string {
	var counters [2 * maxFrames]uintptr
	// Skip Callers, this function, node.call and its method value.
	count := runtime.Callers(3, counters[:])
	if callers[counters] == "" {
		var places []string
		frames := runtime.CallersFrames(append([]uintptr(nil), counters[:count]...))
		for more := true; more; {
			var frame runtime.Frame
			if frame, more = frames.Next(); path.Dir(frame.File) == raftPackage {
				places = append(places, describeFrame(frame.Function, fmt.Sprint(frame.File, ":", frame.Line)))
			}
		}
		callers[counters] = strings.Join(places, ", called from ")
	}
	return callers[counters]
}

func describeFrame(function, position string) string {
	function = function[strings.Index(path.Base(function), ".")+1+len(function)-len(path.Base(function)):]
	return fmt.Sprintf("%s (%s)", strings.TrimPrefix(function, "(*Raft)."), path.Base(position))
}

// goroutine is one that is blocked in the Raft.
type goroutine struct {
	state, stack string
}

const awaitsLock = "waits for a lock"

// describeDeadlock returns a line for each goroutine in the chain that blocks the goroutine start.
// The goroutine applier is the reader of applyCh.
func describeDeadlock(start, applier uint64) (lines []string) {
	blocked, numbers := blockedGoroutines(), map[uint64]int{}
	for id := start; numbers[id] == 0; {
		current, isInRaft := blocked[id]
		numbers[id] = len(lines) + 1
		line := fmt.Sprintf("goroutine %d %s in %s", numbers[id], current.state, current.stack)
		if id == applier {
			line += ", instead of reading applyCh"
		}
		holder, isKnown := hook.Blocker(id)
		delete(blocked, id)
		switch _, isApplierBlocked := blocked[applier]; {
		case !isInRaft && id == start:
			return describeOthers(blocked)
		case !isInRaft:
			return append(lines, fmt.Sprintf("goroutine %d has returned from the Raft's code without unlocking", numbers[id]))
		case isKnown:
			id = holder.Goroutine
			number := numbers[id]
			if number == 0 {
				number = len(lines) + 2
			}
			lines = append(lines, fmt.Sprintf("%s; goroutine %d took that lock at %s", line, number, holder.Position))
		case current.state != awaitsLock && isApplierBlocked:
			id, lines = applier, append(lines, line)
		default:
			// Who should unblock it is not known.
			return append(append(lines, line), describeOthers(blocked)...)
		}
	}
	return lines
}

func describeOthers(blocked map[uint64]goroutine) (lines []string) {
	seen := map[goroutine]bool{}
	for _, other := range blocked {
		if !seen[other] {
			seen[other] = true
			lines = append(lines, fmt.Sprintf("another goroutine %s in %s", other.state, other.stack))
		}
	}
	sort.Strings(lines)
	return lines
}

func blockedGoroutines() map[uint64]goroutine {
	dump := make([]byte, 16<<20)
	header := regexp.MustCompile(`^goroutine (\d+) \[([^,\]]+)`)
	frame := regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(` + regexp.QuoteMeta(raftPackage) + `/\S+:\d+)`)
	blocked := map[uint64]goroutine{}
	for _, stack := range strings.Split(string(dump[:runtime.Stack(dump, true)]), "\n\n") {
		var places []string
		for _, match := range frame.FindAllStringSubmatch(stack, maxFrames) {
			places = append(places, describeFrame(match[1], match[2]))
		}
		if len(places) == 0 {
			continue
		}
		match := header.FindStringSubmatch(stack)
		state := "is blocked (" + match[2] + ")"
		if strings.Contains(stack, "Mutex).") {
			state = awaitsLock
		}
		id, _ := strconv.ParseUint(match[1], 10, 64)
		blocked[id] = goroutine{state, strings.Join(places, ", called from ")}
	}
	return blocked
}
