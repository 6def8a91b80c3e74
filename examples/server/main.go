// Kv is a replicated key/value server on the Raft of examples/go. Its clients speak the line
// protocol. It is the system under test in docs/tutorials/first-night.md.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"example.com/raft"
)

const (
	tickInterval = 50 * time.Millisecond
	timeout      = time.Second
	queueLength  = 256
)

var (
	id         = flag.Uint64("id", 0, "the number of this node, from 1")
	data       = flag.String("data", ".", "the data directory")
	client     = flag.String("client", "", "the address on which to listen for clients")
	peer       = flag.String("peer", "", "the address on which to listen for the other nodes")
	peers      = flag.String("peers", "", "the other nodes, as 2=HOST:PORT,3=HOST:PORT")
	localReads = flag.Bool("local-reads", false, "serve reads from local state, which may be stale")
)

// A server belongs to the goroutine of run. Other goroutines only send to tasks.
type server struct {
	tasks   chan func()
	raft    *raft.Node
	file    *os.File
	queues  map[uint64]chan raft.Message
	values  map[string]string
	pending map[string]chan string // by the random tag of each proposal
}

func main() {
	flag.Parse()
	s := &server{
		tasks:   make(chan func(), queueLength),
		queues:  map[uint64]chan raft.Message{},
		values:  map[string]string{},
		pending: map[string]chan string{},
	}
	voters := []uint64{*id}
	for _, member := range strings.Fields(strings.ReplaceAll(*peers, ",", " ")) {
		number, address, _ := strings.Cut(member, "=")
		voter := must(strconv.ParseUint(number, 10, 64))
		voters = append(voters, voter)
		s.queues[voter] = make(chan raft.Message, queueLength)
		go send(address, s.queues[voter])
	}
	s.raft = raft.New(*id, voters, rand.New(rand.NewSource(rand.Int63())), s.openLog())
	go listen(*peer, s.servePeer)
	go listen(*client, s.serveClient)
	s.run()
}

// openLog returns the saved writes. It discards a last one that a power loss has left incomplete,
// or with a hole of zeros.
func (s *server) openLog() (writes []raft.Write) {
	s.file = must(os.OpenFile(filepath.Join(*data, "log"), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644))
	text, _, _ := bytes.Cut(must(io.ReadAll(s.file)), []byte{0})
	text = text[:bytes.LastIndexByte(text, '\n')+1]
	for decoder := json.NewDecoder(bytes.NewReader(text)); decoder.More(); {
		var write raft.Write
		check(decoder.Decode(&write))
		writes = append(writes, write)
	}
	check(s.file.Truncate(int64(len(text))))
	check(s.file.Sync())
	directory := must(os.Open(*data))
	defer directory.Close()
	check(directory.Sync())
	return writes
}

func (s *server) run() {
	for ticks := time.Tick(tickInterval); ; {
		select {
		case <-ticks:
			s.raft.Tick()
		case task := <-s.tasks:
			task()
		}
		ready := s.raft.Ready()
		if ready.Write != nil {
			check(json.NewEncoder(s.file).Encode(ready.Write))
			check(s.file.Sync())
		}
		for _, m := range ready.Messages {
			select {
			case s.queues[m.To] <- m:
			default: // Raft tolerates lost messages.
			}
		}
		for _, entry := range ready.Committed {
			if words := strings.Fields(entry.Command); len(words) > 0 {
				result := s.apply(words[1:])
				if reply, ok := s.pending[words[0]]; ok {
					delete(s.pending, words[0])
					reply <- result
				}
			}
		}
	}
}

func (s *server) handle(request string, reply chan string) {
	tag := fmt.Sprint(rand.Uint64())
	isLeader, isRead := s.raft.Role == raft.Leader, strings.HasPrefix(request, "get ")
	switch {
	case request == "status" && isLeader:
		reply <- fmt.Sprintf("ok leader %d %d", s.raft.Term, s.raft.Commit)
	case request == "status":
		reply <- fmt.Sprintf("ok follower %d %d", s.raft.Term, s.raft.Commit)
	case isRead && *localReads:
		reply <- s.apply(strings.Fields(request))
	case s.raft.Propose(tag + " " + request):
		s.pending[tag] = reply
	default:
		reply <- "fail not-leader"
	}
}

func (s *server) apply(words []string) string {
	switch {
	case len(words) == 2 && words[0] == "get":
		return "ok " + s.get(words[1])
	case len(words) == 3 && words[0] == "put":
		s.values[words[1]] = words[2]
		return "ok"
	case len(words) == 4 && words[0] == "cas":
		if s.get(words[1]) != words[2] {
			return "ok false"
		}
		s.values[words[1]] = words[3]
		return "ok true"
	}
	return "fail unknown-request"
}

func (s *server) get(key string) string {
	if value, ok := s.values[key]; ok {
		return value
	}
	return "-"
}

func (s *server) serveClient(conn net.Conn) {
	for reader := bufio.NewReader(conn); ; {
		request, err := reader.ReadString('\n')
		if err != nil {
			return
		}
		reply := make(chan string, 1)
		s.tasks <- func() { s.handle(strings.TrimSpace(request), reply) }
		select {
		case result := <-reply:
			fmt.Fprintln(conn, result)
		case <-time.After(timeout):
			fmt.Fprintln(conn, "unknown timeout")
		}
	}
}

func (s *server) servePeer(conn net.Conn) {
	for decoder := json.NewDecoder(conn); ; {
		var m raft.Message
		if decoder.Decode(&m) != nil {
			return
		}
		s.tasks <- func() { s.raft.Step(m) }
	}
}

// send delivers messages to one node, and connects again after any error.
func send(address string, queue chan raft.Message) {
	for m := range queue {
		conn, err := net.DialTimeout("tcp", address, timeout)
		if err != nil {
			continue
		}
		for conn.SetWriteDeadline(time.Now().Add(timeout)) == nil && json.NewEncoder(conn).Encode(m) == nil {
			m = <-queue
		}
		conn.Close()
	}
}

func listen(address string, serve func(net.Conn)) {
	for listener := must(net.Listen("tcp", address)); ; {
		conn := must(listener.Accept())
		go func() {
			defer conn.Close()
			serve(conn)
		}()
	}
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
