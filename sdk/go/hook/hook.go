// Package hook contains the functions that instrumented code calls. Adapters do not use it.
//
// Importing it also seeds all
// randomness from LABRYS_SEED, before the importing package is initialized.
//
// The program runs on one processor in the runtime's virtual time (the build tag faketime), which
// advances only while all goroutines are blocked. Without that tag, importing the package has no effect.
package hook

import (
	"math/rand"
	"time"
)

const (
	// A loop is busy if its iterations take less than this on average.
	minIterationTime = 100 * time.Microsecond
	// A loop is examined after this many iterations, and sooner once it is known to be busy.
	iterationsPerCheck, iterationsPerBusyCheck = 20000, 20
	busyLoopSleep                              = 5 * time.Millisecond

	// Each site is considered for a long delay at most this often, so that the rarely executed code
	// of elections is delayed as often as the code of heartbeats.
	longDelayInterval = time.Second
	// Long delays take at most this fraction of the time, so that a correct program stays live.
	maxDelayShare = 0.1
)

var (
	// MaxShortDelay and MaxLongDelay limit the delays of goroutines. Zero disables them.
	MaxShortDelay, MaxLongDelay time.Duration
	// OnBusyLoop is called once for each busy loop, with its file and line.
	OnBusyLoop = func(position string) {}
	// OnSave is called after the persister of a lab has saved its state.
	OnSave = func() {}
	// Call replaces the network of a lab, unless it is nil.
	Call func(end interface{}, method string, args, reply interface{}) bool

	random    generator
	start     time.Time
	sites     = make([]site, len(positions))
	delayDebt time.Duration
)

// site is the state of an instrumented statement.
type site struct {
	nextLongDelay time.Duration
	isBusy        bool
}

// Reseed seeds math/rand. It undoes a constant seed, which would be the same on all nodes.
func Reseed() { rand.Seed(int64(random.next())) }

// Yield may delay the calling goroutine, as a loaded machine would. It precedes each lock, channel
// send and select, the body of each goroutine, and each save of a lab's persister.
func Yield(index int) {
	if s := &sites[index]; MaxLongDelay > 0 {
		if now := time.Since(start); now >= s.nextLongDelay && now >= delayDebt {
			s.nextLongDelay = now + random.below(2*longDelayInterval)
			if random.next()%4 == 0 {
				delay := random.below(MaxLongDelay)
				delayDebt = now + time.Duration(float64(delay)/maxDelayShare)
				time.Sleep(delay)
				return
			}
		}
	}
	if MaxShortDelay > 0 && random.next()%8 == 0 {
		time.Sleep(random.below(MaxShortDelay))
	}
}

// Loop is one execution of a for statement that has no post statement.
type Loop struct {
	index, iterations int
	since             time.Duration
}

// NewLoop is called before the first iteration.
func NewLoop(index int) Loop { return Loop{index: index, since: time.Since(start)} }

// Next is called in each iteration. It makes a busy loop sleep, which would otherwise keep virtual
// time from advancing.
func (l *Loop) Next() {
	s := &sites[l.index]
	l.iterations++
	if l.iterations < iterationsPerBusyCheck || !s.isBusy && l.iterations < iterationsPerCheck {
		return
	}
	if time.Since(start)-l.since < time.Duration(l.iterations)*minIterationTime {
		if !s.isBusy {
			s.isBusy = true
			OnBusyLoop(positions[l.index])
		}
		time.Sleep(random.below(busyLoopSleep))
	}
	*l = NewLoop(l.index)
}

// generator is SplitMix64.
type generator uint64

func (g *generator) next() uint64 {
	*g += 0x9e3779b97f4a7c15
	z := uint64(*g)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

func (g *generator) below(limit time.Duration) time.Duration {
	return time.Duration(g.next() % uint64(limit))
}

func (g *generator) Read(data []byte) (int, error) {
	for i := range data {
		data[i] = byte(g.next())
	}
	return len(data), nil
}
