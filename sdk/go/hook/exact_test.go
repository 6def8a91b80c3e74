//go:build labrysexact

package hook

import (
	"fmt"
	"testing"
	"time"
)

func mapOrder() (order []int) {
	values := map[int]bool{}
	for i := 0; i < 100; i++ {
		values[i] = true
	}
	for value := range values {
		order = append(order, value)
	}
	return order
}

func selectOrder() (order []int) {
	ready := make(chan int)
	close(ready)
	for len(order) < 100 {
		select {
		case <-ready:
			order = append(order, 0)
		case <-ready:
			order = append(order, 1)
		}
	}
	return order
}

func TestSeedDeterminesTheChoicesOfTheRuntime(t *testing.T) {
	for name, choices := range map[string]func() []int{"map": mapOrder, "select": selectOrder} {
		draw := func(seed uint64) string {
			seedRuntime(seed)
			return fmt.Sprint(choices())
		}
		if first := draw(1); draw(1) != first {
			t.Errorf("%s: the same seed gives different orders", name)
		} else if draw(2) == first {
			t.Errorf("%s: different seeds give the same order", name)
		}
	}
}

func TestSleepEndsOneVirtualNanosecondLate(t *testing.T) {
	before := time.Now()
	time.Sleep(time.Minute)
	if slept := time.Since(before); slept != time.Minute+1 {
		t.Errorf("slept for %v", slept)
	}
}

func TestWallClockReadingsDifferWhileTimeStandsStill(t *testing.T) {
	first, second := time.Now(), time.Now()
	if first.UnixNano() == second.UnixNano() || second.Sub(first) != 0 {
		t.Errorf("read %v, then %v", first, second)
	}
}
