// Bugs in hashicorp/raft, shown through its public API with its default configuration, and its
// in-memory stores and transport. Each test named "bug" fails with v1.7.3 and prints "BUG:", and each
// control passes. Copy the bug_test.go of one bug to this directory, and run: go test -v
//
// The tests run in virtual time, and their results do not depend on the library's random timeouts.
package hashicorpraftbugs

import (
	"encoding/json"
	"errors"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

const anyNode = "*"

// hooks let a test lose or delay calls, reads and writes. They never change their contents.
type hooks struct {
	// candidate is the only node whose requests for pre-votes are delivered, or anyNode.
	candidate string
	// isCut decides whether a call fails before it is delivered.
	isCut func(from, to string, request any) bool
	// beforeResponse runs after an AppendEntries was handled, and before its caller gets the response.
	beforeResponse func(from, to string, request *raft.AppendEntriesRequest)
	beforeStore    func(node string, entries []*raft.Log)
	beforeRead     func(node string, index uint64)
	// isResponseLost decides whether an AppendEntries fails after it was handled.
	isResponseLost func(from, to string, request any) bool
	// beforePersist runs after a snapshot was taken, and before it is written.
	beforePersist func()
	// hasFastPath passes heartbeats to the library's handler, as raft.NetworkTransport does.
	hasFastPath bool
}

type cluster struct {
	t     *testing.T
	nodes map[string]*node
	hooks atomic.Pointer[hooks]
}

type node struct {
	*raft.Raft
	id        string
	cluster   *cluster
	store     *raft.InmemStore
	snapshots *raft.InmemSnapshotStore
	transport *raft.InmemTransport

	onHeartbeat func(raft.RPC)

	// failsNextStore makes the next StoreLogs return errDiskFull, without any effect.
	failsNextStore atomic.Bool
	// hasMonotonicLog is the result of the log store's IsMonotonic.
	hasMonotonicLog atomic.Bool

	mutex   sync.Mutex
	applied []string
}

// newCluster starts the voters a, b and c and the given non-voters, with a as the leader.
func newCluster(t *testing.T, nonvoters ...string) *cluster {
	c := &cluster{t: t, nodes: map[string]*node{}}
	c.set(hooks{candidate: "a"})
	// Virtual time stops when the test ends, so let the remaining calls time out first.
	t.Cleanup(func() { time.Sleep(time.Minute) })
	var members raft.Configuration
	for _, id := range append([]string{"a", "b", "c"}, nonvoters...) {
		n := &node{id: id, cluster: c, store: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()}
		_, n.transport = raft.NewInmemTransport(raft.ServerAddress(id))
		c.nodes[id] = n
		server := raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)}
		if slices.Contains(nonvoters, id) {
			server.Suffrage = raft.Nonvoter
		}
		members.Servers = append(members.Servers, server)
	}
	for _, n := range c.nodes {
		for _, peer := range c.nodes {
			n.transport.Connect(peer.transport.LocalAddr(), peer.transport)
		}
		c.check(raft.BootstrapCluster(n.config(), n.store, n.store, n.snapshots, n.transport, members))
		n.start(n.store)
		t.Cleanup(func() { c.check(n.Shutdown().Error()) })
	}
	c.write(c.leader("a"), "old")
	for _, n := range c.nodes {
		c.await("replication", func() bool { return n.has("old") })
	}
	return c
}

// set replaces the hooks once all goroutines are blocked, so that it races with no call.
func (c *cluster) set(h hooks) {
	synctest.Wait()
	c.hooks.Store(&h)
}

// leader waits until this node leads.
func (c *cluster) leader(id string) *node {
	c.await(id+" to lead", func() bool { return c.nodes[id].State() == raft.Leader })
	return c.nodes[id]
}

func (c *cluster) write(n *node, value string) { c.check(n.Apply([]byte(value), 0).Error()) }

func (c *cluster) await(what string, isTrue func() bool) {
	for deadline := time.Now().Add(20 * time.Second); !isTrue(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			c.t.Fatal("SETUP FAILED: timed out waiting for", what)
		}
	}
}

func (c *cluster) check(err error) {
	if err != nil {
		c.t.Fatal("SETUP FAILED:", err)
	}
}

func (n *node) config() *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = raft.ServerID(n.id), io.Discard
	return config
}

func (n *node) start(stable raft.StableStore) {
	var err error
	n.Raft, err = raft.NewRaft(n.config(), fsm{n}, logs{n.store, n}, stable, n.snapshots, link{n.transport, n})
	n.cluster.check(err)
}

// compact takes a snapshot with TrailingLogs at 0.
func (n *node) compact() {
	config := n.ReloadableConfig()
	config.TrailingLogs = 0
	n.cluster.check(n.ReloadConfig(config))
	n.cluster.check(n.Snapshot().Error())
}

func (n *node) history() []string {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return slices.Clone(n.applied)
}

func (n *node) has(value string) bool { return slices.Contains(n.history(), value) }

var errDiskFull = errors.New("no space left on device")

type logs struct {
	*raft.InmemStore
	node *node
}

func (l logs) StoreLogs(entries []*raft.Log) error {
	if hook := l.node.cluster.hooks.Load().beforeStore; hook != nil {
		hook(l.node.id, entries)
	}
	if l.node.failsNextStore.Swap(false) {
		return errDiskFull
	}
	return l.InmemStore.StoreLogs(entries)
}

func (l logs) IsMonotonic() bool { return l.node.hasMonotonicLog.Load() }

func (l logs) GetLog(index uint64, entry *raft.Log) error {
	if hook := l.node.cluster.hooks.Load().beforeRead; hook != nil {
		hook(l.node.id, index)
	}
	return l.InmemStore.GetLog(index, entry)
}

var errRefused = errors.New("connection refused")

type link struct {
	*raft.InmemTransport
	node *node
}

func (l link) call(to raft.ServerID, request any, send func() error) error {
	if isCut := l.node.cluster.hooks.Load().isCut; isCut != nil && isCut(l.node.id, string(to), request) {
		return errRefused
	}
	return send()
}

func (l link) AppendEntries(to raft.ServerID, at raft.ServerAddress, r *raft.AppendEntriesRequest,
	response *raft.AppendEntriesResponse) error {
	hook := l.node.cluster.hooks.Load().beforeResponse
	err := l.call(to, r, func() error {
		if !l.node.cluster.hooks.Load().hasFastPath || !isHeartbeat(r) {
			return l.InmemTransport.AppendEntries(to, at, r, response)
		}
		results := make(chan raft.RPCResponse, 1)
		l.node.cluster.nodes[string(to)].onHeartbeat(raft.RPC{Command: r, RespChan: results})
		*response = *(<-results).Response.(*raft.AppendEntriesResponse)
		return nil
	})
	if hook != nil && err == nil {
		hook(l.node.id, string(to), r)
	}
	if isLost := l.node.cluster.hooks.Load().isResponseLost; isLost != nil && isLost(l.node.id, string(to), r) {
		return io.ErrUnexpectedEOF
	}
	return err
}

func (l link) SetHeartbeatHandler(handler func(raft.RPC)) { l.node.onHeartbeat = handler }

func (l link) InstallSnapshot(to raft.ServerID, at raft.ServerAddress, r *raft.InstallSnapshotRequest,
	response *raft.InstallSnapshotResponse, data io.Reader) error {
	time.Sleep(100 * time.Millisecond) // Otherwise, endless retries would stop virtual time.
	return l.call(to, r, func() error { return l.InmemTransport.InstallSnapshot(to, at, r, response, data) })
}

func (l link) RequestVote(to raft.ServerID, at raft.ServerAddress, r *raft.RequestVoteRequest,
	response *raft.RequestVoteResponse) error {
	return l.call(to, r, func() error { return l.InmemTransport.RequestVote(to, at, r, response) })
}

func (l link) RequestPreVote(to raft.ServerID, at raft.ServerAddress, r *raft.RequestPreVoteRequest,
	response *raft.RequestPreVoteResponse) error {
	if candidate := l.node.cluster.hooks.Load().candidate; candidate != anyNode && candidate != l.node.id {
		return errRefused
	}
	return l.call(to, r, func() error { return l.InmemTransport.RequestPreVote(to, at, r, response) })
}

func (l link) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

// fsm is the list of applied commands.
type fsm struct{ *node }

func (f fsm) Apply(entry *raft.Log) any {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	f.applied = append(f.applied, string(entry.Data))
	return nil
}

func (f fsm) Snapshot() (raft.FSMSnapshot, error) { return snapshot{f.cluster, f.history()}, nil }

func (f fsm) Restore(source io.ReadCloser) error {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	return json.NewDecoder(source).Decode(&f.applied)
}

type snapshot struct {
	cluster *cluster
	applied []string
}

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if hook := s.cluster.hooks.Load().beforePersist; hook != nil {
		hook()
	}
	if err := json.NewEncoder(sink).Encode(s.applied); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (snapshot) Release() {}
