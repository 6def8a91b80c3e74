package hook

import (
	"fmt"
	"sort"
	"time"
)

const (
	// Sleeps that are closest to this are the first candidates for a stall.
	typicalHeartbeatInterval = 100 * time.Millisecond
	// StallWindow is the time within which a sleep must have been used to be a candidate.
	StallWindow = time.Second
)

// sleep is the last use of a site that sleeps or sets a timer.
type sleep struct {
	at, duration time.Duration
	// If it is not nil, stall changes the duration of the next use.
	stall func(time.Duration) time.Duration
}

var sleeps = make([]sleep, len(positions))

// SleepTime returns the duration of a sleep or timer, which is the requested one unless it is stalled.
func SleepTime(index int, duration time.Duration) time.Duration {
	s := &sleeps[index]
	if stall := s.stall; stall == nil {
		s.at, s.duration = time.Since(start), duration
	} else if duration >= s.duration/2 {
		// A much shorter use may be Start, which brings the next heartbeat forward.
		s.stall = nil
		return stall(duration)
	}
	return duration
}

// TimerReset wraps a method named Reset, if it has the type of a timer's.
func TimerReset[Method any](index int, method Method) Method {
	reset, isTimer := any(method).(func(time.Duration) bool)
	if !isTimer {
		return method
	}
	return any(func(duration time.Duration) bool { return reset(SleepTime(index, duration)) }).(Method)
}

// StallSleep makes the next use of one recently used sleep take at least minDuration. Successive choices
// select the candidates in turn. The channel receives a description of the sleep when it begins.
func StallSleep(choice int, minDuration time.Duration) <-chan string {
	var candidates []int
	for index, s := range sleeps {
		if s.duration > 0 && s.duration <= StallWindow && time.Since(start)-s.at <= StallWindow {
			candidates = append(candidates, index)
		}
	}
	distance := func(i int) time.Duration { return (sleeps[candidates[i]].duration - typicalHeartbeatInterval).Abs() }
	sort.SliceStable(candidates, func(i, j int) bool { return distance(i) < distance(j) })
	began := make(chan string, 1)
	if len(candidates) > 0 {
		index := candidates[choice%len(candidates)]
		sleeps[index].stall = func(duration time.Duration) time.Duration {
			began <- fmt.Sprintf("the %v sleep at %s", duration.Round(time.Millisecond), positions[index])
			if duration < minDuration {
				return minDuration
			}
			return duration
		}
	}
	return began
}
