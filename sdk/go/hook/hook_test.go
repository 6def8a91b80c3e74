//go:build faketime

package hook

import (
	"testing"
	"time"
)

func useSites(names ...string) {
	positions, sites = names, make([]site, len(names))
}

func TestBusyLoopIsReportedOnceAndLetsTimePass(t *testing.T) {
	useSites("waits.go:1", "spins.go:2")
	var reported []string
	OnBusyLoop = func(position string) { reported = append(reported, position) }
	for loop, i := NewLoop(0), 0; i < 2*iterationsPerCheck; i++ {
		loop.Next()
		time.Sleep(2 * minIterationTime)
	}
	before := time.Now()
	for loop, i := NewLoop(1), 0; i < 2*iterationsPerCheck; i++ {
		loop.Next()
	}
	if len(reported) != 1 || reported[0] != "spins.go:2" || time.Since(before) < time.Second {
		t.Errorf("reported %v; the busy loop took %v", reported, time.Since(before))
	}
}

func TestLongDelaysTakeALimitedShareOfTheTime(t *testing.T) {
	useSites(make([]string, 100)...)
	MaxLongDelay = time.Second
	defer func() { MaxLongDelay = 0 }()
	const total = 10 * time.Minute
	var delayed time.Duration
	for begin, i := time.Now(), 0; time.Since(begin) < total; i++ {
		before := time.Now()
		Yield(i % len(sites))
		delayed += time.Since(before)
		time.Sleep(10 * time.Millisecond)
	}
	if share := float64(delayed) / float64(total); share < maxDelayShare/2 || share > maxDelayShare*1.05 {
		t.Errorf("goroutines were delayed for %v of %v", delayed, total)
	}
}
