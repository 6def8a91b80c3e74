package main

import (
	"fmt"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"sort"
	"strings"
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

// describeGoroutines returns where the Raft's goroutines are blocked. Those that wait for a lock come
// last, because they are usually the victims.
func describeGoroutines() string {
	dump := make([]byte, 4<<20)
	state := regexp.MustCompile(`^goroutine \d+ \[([^,\]]+)`)
	frame := regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(` + regexp.QuoteMeta(raftPackage) + `/\S+:\d+)`)
	distinct := map[string]bool{}
	var descriptions, victims []string
	for _, goroutine := range strings.Split(string(dump[:runtime.Stack(dump, true)]), "\n\n") {
		var places []string
		for _, match := range frame.FindAllStringSubmatch(goroutine, maxFrames) {
			places = append(places, describeFrame(match[1], match[2]))
		}
		if len(places) == 0 {
			continue
		}
		list, description := &descriptions, state.FindStringSubmatch(goroutine)[1]
		if strings.Contains(goroutine, "Mutex).") {
			list, description = &victims, "lock"
		}
		if description += " in " + strings.Join(places, ", called from "); !distinct[description] {
			distinct[description] = true
			*list = append(*list, description)
		}
	}
	sort.Strings(descriptions)
	sort.Strings(victims)
	return strings.Join(append(descriptions, victims...), "; ")
}
