// Package goroutines runs a node that uses goroutines, timers and blocking calls. Each start of a node
// is a separate process, so a crash ends all of its goroutines.
// Implement [Service], and call [Serve]. The program needs a special build, which this sets up:
//
//	labrys systems new labrys --style goroutines
//
// The packages time, math/rand and crypto/rand are then virtual and seeded, and one goroutine runs at
// a time. Sockets, real files and cgo are not simulated. Implement the library's transport with
// [Process.Call] or [Process.Notify], and its storage with the files of [labrys.Env].
//
// Messages that the library's timers cause may leave up to 40 ms late, or 150 ms on an idle node, so
// use election timeouts of at least 300 ms. Whatever a node prints is in its log in the report.
package goroutines

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"labrys.invalid/labrys/labrys-go"
	"labrys.invalid/labrys/labrys-go/hook"
	"labrys.invalid/labrys/labrys-go/internal/wire"
)

const (
	// The node's own timers fire at their exact virtual times, but the simulator collects the
	// resulting outputs only at the next input, or else at a tick. To other nodes, this looks like
	// network latency. Ticks are rare on a node that has not made a call for idleAfter.
	minTick, maxTick         = 10 * time.Millisecond, 40 * time.Millisecond
	minIdleTick, maxIdleTick = 50 * time.Millisecond, 150 * time.Millisecond
	idleAfter                = 500 * time.Millisecond

	// A call fails if it gets no response within a random time in this range.
	minCallTimeout, maxCallTimeout = 500 * time.Millisecond, 3500 * time.Millisecond

	// Beyond this rate, calls fail, as on an overloaded network.
	maxCallsPerWindow, callWindow = 100, 100 * time.Millisecond

	requestTag, responseTag = 0, 1
	headerSize              = 9
)

// Service is a node that is driven by Process. Its methods may block, and each call has its own
// goroutine, which does not hold the lock. For the matching features, it also implements
// [labrys.MembersHandler], [labrys.TransferHandler], [labrys.SnapshotHandler] or [labrys.CampaignHandler].
type Service interface {
	// OnCall handles a call from another node, and ends by calling Process.Respond.
	OnCall(call Call)
	// OnRequest is as in labrys.Node.
	OnRequest(id uint64, command string)
}

// Inspector is an optional interface of a Service that reports estimates.
type Inspector interface {
	// Inspect reports what has changed. It is called with the lock held, and need not succeed.
	Inspect() bool
}

// Call is a remote procedure call that a node has received.
type Call struct {
	From uint64
	Data []byte
	id   uint64
	// Number is the argument for Attribute.
	Number uint64
}

// Process is the environment of a Service. Hold its lock while you call the methods of Env or use its
// Rand, but never while you block or call the library. The lock is not reentrant.
//
// The driver owns the messages, timers and asynchronous syncs of Env. Instead of Send, SetTimer and
// Sync, use [Process.Call] or [Process.Notify], the package time, and [Process.AwaitSync].
type Process struct {
	sync.Mutex
	*labrys.Env

	// UsesConnections gives each call its own connection, so that it is delivered at most once, and
	// fails early if the connection is refused or breaks.
	UsesConnections bool

	service Service
	started chan struct{}
	// origin is the time at which the simulator's clock for this node was zero.
	origin time.Time

	pending       map[uint64]chan Call
	inputs        uint64
	windowStart   time.Time
	callsInWindow int
	lastNotify    time.Time
	// The number of inputs whose handlers have not returned.
	handlers int
}

// Serve runs one node until it is stopped. The features are those of [labrys.Serve]. The function
// start does not hold the lock. It may block, but incoming calls and requests wait until it returns.
func Serve(features string, start func(*Process) Service) {
	p := &Process{started: make(chan struct{}), pending: map[uint64]chan Call{}}
	if !hook.IsExact {
		features = strings.TrimSpace(features + " inexact")
	}
	in := bufio.NewReaderSize(wire.Pipe(0), 1<<14)
	host := labrys.NewHost(features, func(env *labrys.Env) labrys.Node { return p.begin(env, start) })
	p.Lock()
	for writeFrame(host.TakeOutputs()) == nil {
		line, err := in.ReadString('\n')
		if err != nil {
			break
		}
		host.Step(strings.TrimSuffix(line, "\n"))
		// The shortest sleep ends when all goroutines are blocked.
		p.sleep(time.Nanosecond)
		if inspector, ok := p.service.(Inspector); ok {
			inspector.Inspect()
		}
		p.scheduleTick()
	}
	os.Exit(0)
}

// writeFrame sends the outputs of a step to the tool. The frame has the layout of those in which the
// runtime wraps standard output, so that both can share a pipe and stay in order.
func writeFrame(outputs []byte) error {
	frame := append(make([]byte, 16, 16+len(outputs)), outputs...)
	copy(frame, "\x00\x00LB")
	binary.BigEndian.PutUint32(frame[12:], uint32(len(outputs)))
	return wire.Pipe(1).Send(frame)
}

func (p *Process) begin(env *labrys.Env, start func(*Process) Service) labrys.Node {
	p.Env, p.origin = env, time.Now().Add(-env.Now)
	hook.Reseed()
	switch delays := env.Settings["goroutine-delays"]; delays {
	case "none", "":
	case "long":
		hook.MaxLongDelay = 100 * time.Millisecond
		fallthrough
	case "short":
		hook.MaxShortDelay = 500 * time.Microsecond
	default:
		fmt.Fprintf(os.Stderr, "goroutine-delays must be none, short or long, not %q\n", delays)
		os.Exit(2)
	}
	if env.Settings["busy-loops"] == "report" {
		hook.OnBusyLoop = func(position string) {
			p.Do(func() {
				p.ReportViolation("No Busy Loop", fmt.Sprintf("the loop at %s on n%d spins without waiting", position, p.ID))
			})
		}
	}
	go func() {
		p.service = start(p)
		close(p.started)
	}()
	return processNode{p}
}

// Do calls action with the lock held.
func (p *Process) Do(action func()) {
	p.Lock()
	defer p.Unlock()
	action()
}

// sleep releases the lock, and lets the node's goroutines run.
func (p *Process) sleep(duration time.Duration) {
	p.Unlock()
	time.Sleep(duration)
	p.Lock()
}

// catchUp advances virtual time to that of the current input.
func (p *Process) catchUp() {
	if behind := p.Now - time.Since(p.origin); behind > 0 {
		p.sleep(behind)
	}
}

func (p *Process) between(min, max time.Duration) time.Duration {
	return min + time.Duration(p.Rand.Int63n(int64(max-min)))
}

func (p *Process) scheduleTick() {
	if p.handlers == 0 && time.Since(p.windowStart) > idleAfter && time.Since(p.lastNotify) > idleAfter {
		p.SetTimer(0, p.between(minIdleTick, maxIdleTick))
	} else {
		p.SetTimer(0, p.between(minTick, maxTick))
	}
}

// Call sends a request and waits for the response. It returns false if none arrives in time, whether
// or not the request was handled. The function before runs with the lock held, just before the
// request is sent; it may report events, and returns the summary of the request. It may be nil.
//
// The caller must not hold the lock. Calls time out after 0.5 to 3.5 s, and fail beyond 100 in 100 ms.
func (p *Process) Call(to uint64, request []byte, before func() labrys.Summary) ([]byte, bool) {
	p.Lock()
	if time.Since(p.windowStart) > callWindow {
		p.windowStart, p.callsInWindow = time.Now(), 0
	}
	if p.callsInWindow++; p.callsInWindow > maxCallsPerWindow {
		p.Unlock()
		time.Sleep(callWindow)
		return nil, false
	}
	// A random ID keeps a response to an earlier process from matching.
	id, response := uint64(p.Rand.Int63()), make(chan Call, 1)
	p.pending[id] = response
	var summary labrys.Summary
	if before != nil {
		summary = before()
	}
	if p.UsesConnections {
		p.Via(id)
	}
	p.Send(to, withHeader(requestTag, id, request), summary)
	timeout := time.NewTimer(p.between(minCallTimeout, maxCallTimeout))
	p.Unlock()
	defer timeout.Stop()
	select {
	case message, isAnswered := <-response:
		p.Do(func() { p.Attribute(message.Number) })
		return message.Data, isAnswered
	case <-timeout.C:
		p.Do(func() { delete(p.pending, id) })
		return nil, false
	}
}

// Notify sends a one-way message, which may be lost, duplicated or reordered. It arrives at
// [Service.OnCall], which need not respond. The caller must hold the lock.
func (p *Process) Notify(to uint64, message []byte, summary labrys.Summary) {
	p.lastNotify = time.Now()
	p.Send(to, withHeader(requestTag, 0, message), summary)
}

// AwaitSync syncs all earlier writes. Unlike Fsync, it blocks only the calling goroutine, which must
// hold the lock. The lock is released meanwhile, so a reply that the library sends too early can
// overtake the write. Let the library read the new data only afterward.
func (p *Process) AwaitSync() {
	id, done := uint64(p.Rand.Int63()), make(chan Call)
	p.pending[id] = done
	p.Sync(id)
	p.Unlock()
	<-done
	p.Lock()
}

// Attribute reports that the following changes are caused by an input, or by none if number is 0. The
// caller must hold the lock.
func (p *Process) Attribute(number uint64) {
	if inspector, ok := p.service.(Inspector); ok {
		inspector.Inspect()
		p.ReportCause(number)
	}
}

// Respond sends the response to a call. The caller must hold the lock.
func (p *Process) Respond(call Call, response []byte, summary labrys.Summary) {
	// Reports could not tell otherwise which of several pending calls this answers.
	if _, isInspector := p.service.(Inspector); !isInspector {
		p.ReportCause(call.Number)
		defer p.ReportCause(0)
	}
	p.Send(call.From, withHeader(responseTag, call.id, response), summary)
}

func withHeader(tag byte, id uint64, data []byte) []byte {
	message := append(make([]byte, headerSize, headerSize+len(data)), data...)
	message[0] = tag
	binary.BigEndian.PutUint64(message[1:], id)
	return message
}

// processNode passes the simulator's inputs to a Service.
type processNode struct{ *Process }

func (n processNode) spawn(handle func()) {
	n.catchUp()
	n.handlers++
	go func() {
		<-n.started
		handle()
		n.Do(func() { n.handlers-- })
	}()
}

// receive counts a message or request, and separates it from what the node has done since its last
// input. An Inspector attributes its changes itself.
func (n processNode) receive() {
	n.catchUp()
	n.inputs++
	if _, isInspector := n.service.(Inspector); !isInspector {
		n.ReportCause(n.inputs)
	}
}

func (n processNode) OnTimer(int) { n.catchUp() }

func (n processNode) OnMessage(from uint64, message []byte) {
	n.receive()
	call := Call{from, message[headerSize:], binary.BigEndian.Uint64(message[1:]), n.inputs}
	if message[0] == requestTag {
		n.spawn(func() { n.service.OnCall(call) })
		return
	}
	if response, isPending := n.pending[call.id]; isPending {
		delete(n.pending, call.id)
		response <- call
	}
}

func (n processNode) OnRequest(id uint64, command string) {
	n.receive()
	number := n.inputs
	n.spawn(func() {
		n.Do(func() { n.Attribute(number) })
		n.service.OnRequest(id, command)
		n.Do(func() { n.Attribute(0) })
	})
}

func (n processNode) OnMembers(id uint64, voters, learners []uint64) {
	n.spawn(func() { n.service.(labrys.MembersHandler).OnMembers(id, voters, learners) })
}

func (n processNode) OnTransfer(id, target uint64) {
	n.spawn(func() { n.service.(labrys.TransferHandler).OnTransfer(id, target) })
}

func (n processNode) OnSnapshot(id uint64) {
	n.spawn(func() { n.service.(labrys.SnapshotHandler).OnSnapshot(id) })
}

func (n processNode) OnCampaign(id uint64) {
	n.spawn(func() { n.service.(labrys.CampaignHandler).OnCampaign(id) })
}

func (n processNode) OnSynced(id uint64) { n.wake(id) }

func (n processNode) OnClosed(id uint64, _ bool) { n.wake(id) }

// wake ends a wait without a response.
func (n processNode) wake(id uint64) {
	n.catchUp()
	if waiter, isPending := n.pending[id]; isPending {
		delete(n.pending, id)
		close(waiter)
	}
}
