// A key/value server on hashicorp/raft that implements the line protocol.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

const enqueueTimeout, rpcTimeout = time.Second, time.Second

var (
	id         = flag.String("id", "", "the name of this node")
	peer       = flag.String("peer", "", "the listen address for peers")
	client     = flag.String("client", "", "the listen address for clients")
	data       = flag.String("data", "", "the data directory")
	reads      = flag.String("reads", "log", "log, or local for reads that are not linearizable")
	maxTimeout = flag.Duration("max-election-timeout", 2*time.Second, "twice the minimum election timeout")
	threshold  = flag.Uint64("snapshot-threshold", 8192, "the number of entries between snapshots")
)

type server struct {
	raft      *raft.Raft
	machine   *machine
	store     *store
	addresses map[raft.ServerID]raft.ServerAddress
}

// The arguments after the flags are NAME=HOST:PORT for each node.
func main() {
	flag.Parse()
	if *reads != "log" && *reads != "local" {
		log.Fatalf("the setting reads must be log or local, not %q", *reads)
	}
	s := start(flag.Args())
	listener := must(net.Listen("tcp", *client))
	for {
		connection, err := listener.Accept()
		if err != nil {
			// The process may be out of file descriptors until other connections close.
			time.Sleep(10 * time.Millisecond)
			continue
		}
		go s.serve(connection)
	}
}

func start(nodes []string) *server {
	s := &server{
		machine:   &machine{state: state{Values: map[string]string{}}},
		store:     openStore(filepath.Join(*data, "journal")),
		addresses: map[raft.ServerID]raft.ServerAddress{},
	}
	var members raft.Configuration
	for _, node := range nodes {
		name, address, _ := strings.Cut(node, "=")
		member := raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(address)}
		members.Servers = append(members.Servers, member)
		s.addresses[member.ID] = member.Address
	}
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel, config.ShutdownOnRemove = raft.ServerID(*id), "INFO", false
	timeout := *maxTimeout / 2
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = time.Second, *threshold, *threshold

	snapshots := must(raft.NewFileSnapshotStore(*data, 2, os.Stderr))
	// Makes the journal and the snapshot directory durable.
	directory := must(os.Open(*data))
	check(directory.Sync())
	check(directory.Close())
	transport := must(raft.NewTCPTransport(*peer, nil, 3, rpcTimeout, os.Stderr))
	if !must(raft.HasExistingState(s.store, s.store, snapshots)) {
		check(raft.BootstrapCluster(config, s.store, s.store, snapshots, transport, members))
	}
	s.raft = must(raft.NewRaft(config, s.machine, s.store, s.store, snapshots, transport))
	return s
}

func (s *server) serve(connection net.Conn) {
	defer connection.Close()
	requests := bufio.NewReader(connection)
	for {
		line, err := requests.ReadString('\n')
		if err != nil {
			return
		}
		fmt.Fprintln(connection, reply(s.handle(strings.TrimSpace(line))))
	}
}

func (s *server) handle(request string) (string, error) {
	verb, argument, _ := strings.Cut(request, " ")
	node := raft.ServerID(argument)
	switch verb {
	case "get", "put", "cas":
		if verb == "get" && *reads == "local" {
			return s.machine.read(argument), nil
		}
		future := s.raft.Apply([]byte(request), enqueueTimeout)
		if err := future.Error(); err != nil {
			return "", err
		}
		return future.Response().(string), nil
	case "status":
		return s.status(), nil
	case "add":
		return "", s.raft.AddVoter(node, s.addresses[node], 0, enqueueTimeout).Error()
	case "remove":
		return "", s.raft.RemoveServer(node, 0, enqueueTimeout).Error()
	case "transfer":
		return "", s.raft.LeadershipTransferToServer(node, s.addresses[node]).Error()
	case "snapshot":
		return "", s.raft.Snapshot().Error()
	}
	return "", fmt.Errorf("unknown request %q", verb)
}

func reply(result string, err error) string {
	switch err {
	case nil:
		return strings.TrimSpace("ok " + result)
	case raft.ErrNotLeader:
		return "fail not-leader"
	case raft.ErrEnqueueTimeout, raft.ErrLeadershipTransferInProgress, raft.ErrNothingNewToSnapshot:
		return "fail " + err.Error()
	}
	return "unknown " + err.Error()
}

// status reads the term before and after the role. A leader steps down before it adopts a term.
func (s *server) status() string {
	before, role, stats := s.raft.Stats(), "follower", s.raft.Stats()
	if stats["state"] == raft.Leader.String() {
		role = "leader"
	}
	if before["term"] != s.raft.Stats()["term"] {
		return s.status()
	}
	number := func(name string) uint64 { return must(strconv.ParseUint(stats[name], 10, 64)) }

	// The state machine only sees commands, so skip the other entries that follow its last one.
	applied, hash := s.machine.position()
	for applied < number("applied_index") && s.store.hasNoCommand(applied+1) {
		applied++
	}
	// Restoring a snapshot updates neither the library's commit index nor its last log entry.
	committed, snapshot := number("commit_index"), number("last_snapshot_index")
	last, lastTerm := number("last_log_index"), number("last_log_term")
	if committed < snapshot {
		committed = snapshot
	}
	if last < snapshot {
		last, lastTerm = snapshot, number("last_snapshot_term")
	}
	return fmt.Sprintf("%s %s %d applied=%d hash=%x last=%d last-term=%d snapshot=%d",
		role, stats["term"], committed, applied, hash, last, lastTerm, snapshot)
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
