// This file implements version 1 of the Labrys simulator protocol. You don't need to change it.
// docs/simulator-protocol.md in Labrys defines every input and output.

package main

import (
	"bufio"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"io"
	"math/rand"
	"os"
	"path"
	"regexp"
	"runtime"
	"runtime/debug"
	"sort"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// Node is a simulated node, from one start to the next crash. It must be deterministic: no
// goroutines, system clocks, real files, global state or unseeded randomness, and no outputs that
// depend on the iteration order of a map.
type Node interface {
	// OnMessage handles a message, which may be late, duplicated or reordered.
	OnMessage(from uint64, data []byte)
	// OnTimer handles the expiry of a timer.
	OnTimer(id int)
	// OnRequest handles "get KEY", "put KEY VALUE" or "cas KEY OLD NEW". A request is delivered at
	// most once, and its ID is unique in the run.
	OnRequest(id uint64, command string)
}

// SyncHandler is implemented by a node that calls Env.Sync.
type SyncHandler interface{ OnSynced(id uint64) }

// MembersHandler is implemented by a node with the feature "members". The node replies OK once
// exactly these voters are committed. The request is repeated until then.
type MembersHandler interface {
	OnMembers(id uint64, voters []uint64)
}

// TransferHandler is implemented by a node with the feature "transfer".
type TransferHandler interface{ OnTransfer(id, target uint64) }

// SnapshotHandler is implemented by a node with the feature "snapshot".
type SnapshotHandler interface{ OnSnapshot(id uint64) }

// Env is a node's only connection to the outside. The simulator performs its calls in order, and
// may crash the node between any two. Nothing waits for the disk unless the node calls Fsync.
type Env struct {
	ID       uint64            // the number of this node, from 1
	Now      time.Duration     // its monotonic clock
	Rand     *rand.Rand        // its only source of randomness
	Voters   []uint64          // the initial voters of the cluster
	Settings map[string]string // the settings of the system file
	Files    map[string][]byte // the contents of its disk at the start

	node Node
	out  *output
}

// UnknownIndex is the Index of a request that names no entry.
const UnknownIndex = ^uint64(0)

// Summary describes a message in terms of the Raft paper, for the feature "messages".
type Summary struct {
	// Kind is "prevote-", "vote-", "append-" or "snapshot-" followed by "request" or "response";
	// "timeout-now"; or empty for any other message.
	Kind string
	Term uint64
	// In a request, Index and LogTerm are the candidate's last entry, the entry before the new ones,
	// or the snapshot's last entry. In an accepted append, Index is the last matching entry.
	Index, LogTerm uint64
	// OK is whether a response grants the vote or accepts the entries.
	OK bool
}

// Send sends a message. The summary may be empty.
func (e *Env) Send(to uint64, data []byte, summary Summary) {
	e.out.begin("send").number(to).data(data)
	if summary.Kind != "" {
		ok := uint64(0)
		if summary.OK {
			ok = 1
		}
		e.out.text(summary.Kind).number(summary.Term, summary.Index, summary.LogTerm, ok)
	}
}

// OK replies that a request succeeded. The result may be empty; see Store.Apply.
func (e *Env) OK(id uint64, result string) { e.out.begin("ok").number(id).text(result) }

// Fail replies that a request has not taken effect and never will.
func (e *Env) Fail(id uint64, reason string) { e.out.begin("fail").number(id).text(reason) }

// Redirect is like Fail, for a node that is not the leader. The leader is 0 if it is unknown.
func (e *Env) Redirect(id, leader uint64) { e.out.begin("redirect").number(id, leader) }

// Unknown replies that a request may take effect. Not replying means the same.
func (e *Env) Unknown(id uint64, reason string) { e.out.begin("unknown").number(id).text(reason) }

// SetTimer starts or restarts a one-shot timer. Its ID must not be negative.
func (e *Env) SetTimer(id int, delay time.Duration) {
	if delay < 0 {
		delay = 0
	}
	e.out.begin("timer").number(uint64(id), uint64(delay))
}

// CancelTimer cancels a timer.
func (e *Env) CancelTimer(id int) { e.out.begin("cancel").number(uint64(id)) }

// Append appends to a file. Until it is synced, a power loss may keep any prefix of the data.
func (e *Env) Append(file string, data []byte) { e.out.begin("append").text(file).data(data) }

// Replace replaces a file atomically.
func (e *Env) Replace(file string, data []byte) { e.out.begin("replace").text(file).data(data) }

// Delete deletes a file.
func (e *Env) Delete(file string) { e.out.begin("delete").text(file) }

// Sync starts to sync all earlier writes. The node keeps running; see SyncHandler.
func (e *Env) Sync(id uint64) { e.out.begin("sync").number(id) }

// Fsync syncs all earlier writes. Later outputs and inputs wait until they are durable.
func (e *Env) Fsync() { e.out.begin("fsync") }

// Print adds a line to the trace.
func (e *Env) Print(text string) { e.out.begin("print").text(text) }

// The following methods report events, which enable invariants. Report an event before any message
// or reply that depends on it: first log changes, then the state, then applied entries. At a start,
// first report the recovered snapshot, entries, voters and state.

// ReportState reports a change of any of these values (feature "state"). The vote is 0 for none and
// -1 for unknown. The role is "follower", "precandidate", "candidate" or "leader".
func (e *Env) ReportState(term uint64, vote int, role string, commit uint64) {
	e.out.begin("state").number(term).text(strconv.Itoa(vote)).text(role).number(commit)
}

// ReportRole is like ReportState, for a node whose vote and commit index can't be observed.
func (e *Env) ReportRole(term uint64, role string) {
	e.out.begin("state").number(term).text("-1").text(role).text("-1")
}

// ReportSource names the code that causes the outputs up to the next message, for findings.
func (e *Env) ReportSource(source string) { e.out.begin("source").text(source) }

// ReportFields describes the payload of the next message, for reports.
func (e *Env) ReportFields(fields string) { e.out.begin("fields").text(fields) }

// ReportCause attributes the following outputs to the nth message or client request that the node has
// received since it started, or to none if n is 0. It is only needed if handlers may run in a later step.
func (e *Env) ReportCause(n uint64) { e.out.begin("cause").number(n) }

// ReportEntry reports a new entry, durable or not, which replaces all entries from its index on
// (feature "log").
func (e *Env) ReportEntry(index, term, hash uint64) { e.out.begin("entry").number(index, term, hash) }

// ReportTruncate reports that the entries from this index on were removed (feature "log").
func (e *Env) ReportTruncate(index uint64) { e.out.begin("truncate").number(index) }

// ReportSnapshot reports that a snapshot replaced the log up to this entry (feature "log").
func (e *Env) ReportSnapshot(index, term uint64) { e.out.begin("snapshot").number(index, term) }

// ReportDurable reports that the log is durable up to this entry (feature "durable").
func (e *Env) ReportDurable(index, term uint64) { e.out.begin("durable").number(index, term) }

// ReportApply reports an applied entry, with or without a command (feature "apply").
func (e *Env) ReportApply(index, hash uint64) { e.out.begin("apply").number(index, hash) }

// ReportRestore reports that the state machine was restored from a snapshot (feature "apply").
func (e *Env) ReportRestore(index uint64) { e.out.begin("restore").number(index) }

// ReportVoters reports the voters that the node counts (feature "members"). The outgoing voters are
// empty except during joint consensus.
func (e *Env) ReportVoters(voters, outgoing []uint64) {
	e.out.begin("voters").list(voters).list(outgoing)
}

// ReportDigest reports the hash of the state machine after an entry.
func (e *Env) ReportDigest(index, hash uint64) { e.out.begin("digest").number(index, hash) }

// ReportRead reports that a linearizable read is being served from the state machine.
func (e *Env) ReportRead(id uint64) { e.out.begin("read").number(id) }

// ReportExecute reports that an entry executed a deduplicated command.
func (e *Env) ReportExecute(session, sequence, index uint64) {
	e.out.begin("execute").number(session, sequence, index)
}

// ReportViolation reports that a rule of your own implementation is violated.
func (e *Env) ReportViolation(property, evidence string) {
	e.out.begin("violation").text(strings.ReplaceAll(property, " ", "_")).text(evidence)
}

// Serve connects to Labrys and hosts all nodes until the connection closes. The features are
// separated by spaces. It calls start whenever a node starts or restarts.
func Serve(features string, start func(*Env) Node) {
	// A single thread with blocking system calls has the fastest round trips.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(800)
	connection, err := connect(os.Getenv("LABRYS_SOCKET"))
	if err != nil {
		fmt.Fprintln(os.Stderr, "cannot connect to LABRYS_SOCKET; start this program with labrys:", err)
		os.Exit(2)
	}
	in := bufio.NewReaderSize(connection, 1<<16)
	out := new(output).begin("labrys 1").text(features)
	nodes := map[uint64]*Env{}
	for out.flush(connection) == nil {
		line, err := in.ReadString('\n')
		if err != nil {
			return
		}
		step(strings.TrimSuffix(line, "\n"), nodes, start, out)
		out.begin("done")
	}
}

// socket uses raw system calls. Otherwise, the Go scheduler wakes other threads for each input.
type socket int

func connect(address string) (socket, error) {
	fd, err := syscall.Socket(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	if err == nil {
		err = syscall.Connect(fd, &syscall.SockaddrUnix{Name: address})
	}
	return socket(fd), err
}

func (s socket) Read(data []byte) (int, error) { return s.transfer(syscall.SYS_READ, data) }

func (s socket) transfer(call uintptr, data []byte) (int, error) {
	for {
		count, _, err := syscall.RawSyscall(call, uintptr(s), uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)))
		if err == syscall.EINTR {
			continue
		}
		if err != 0 || count == 0 {
			return 0, io.EOF
		}
		return int(count), nil
	}
}

// step handles one input. A panic crashes the node, but not the program.
func step(line string, nodes map[uint64]*Env, start func(*Env) Node, out *output) {
	defer func() {
		if cause := recover(); cause != nil {
			out.begin("crash").text(describePanic(cause))
		}
	}()
	in := input{line}
	id, now, kind := in.number(), time.Duration(in.number()), in.word()
	switch kind {
	case "start":
		env := newEnv(id, now, &in, out)
		nodes[id] = env
		env.node = start(env)
	case "stop":
		delete(nodes, id)
	default:
		env := nodes[id]
		env.Now = now
		dispatch(env.node, kind, &in)
	}
}

var unescape = strings.NewReplacer("%25", "%", "%20", " ", "%0A", "\n")

func newEnv(id uint64, now time.Duration, in *input, out *output) *Env {
	env := &Env{ID: id, Now: now, Settings: map[string]string{}, Files: map[string][]byte{}, out: out}
	env.Rand = rand.New(rand.NewSource(int64(in.number())))
	env.Voters = in.list()
	for in.rest != "" {
		key, value, _ := strings.Cut(in.word(), "=")
		if strings.HasPrefix(key, "@") {
			env.Files[key[1:]] = decodeData(value)
		} else {
			env.Settings[key] = unescape.Replace(value)
		}
	}
	return env
}

func dispatch(node Node, kind string, in *input) {
	switch id := in.number(); kind {
	case "message":
		node.OnMessage(id, decodeData(in.rest))
	case "timer":
		node.OnTimer(int(id))
	case "request":
		node.OnRequest(id, in.rest)
	case "synced":
		node.(SyncHandler).OnSynced(id)
	case "members":
		node.(MembersHandler).OnMembers(id, in.list())
	case "transfer":
		node.(TransferHandler).OnTransfer(id, in.number())
	case "snapshot":
		node.(SnapshotHandler).OnSnapshot(id)
	default:
		panic("unknown input " + kind)
	}
}

// describePanic returns the cause and the top of the stack, without anything that differs between
// runs or machines, such as addresses and directories.
func describePanic(cause interface{}) string {
	text := "panic: " + regexp.MustCompile(`0x[0-9a-f]{6,}`).ReplaceAllString(fmt.Sprint(cause), "0x?")
	text = strings.ReplaceAll(strings.TrimSpace(text), "\n", "\t")
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers)])
	for count, more := 0, true; more && count < 8; {
		var frame runtime.Frame
		frame, more = frames.Next()
		name, file := path.Base(frame.Function), path.Base(frame.File)
		if !strings.HasPrefix(name, "runtime.") && !strings.HasPrefix(name, "log.") && file != "labrys.go" {
			text += fmt.Sprintf("\tat %s(%s:%d)", name, file, frame.Line)
			count++
		}
	}
	return text
}

// input is the unread part of an input line.
type input struct{ rest string }

func (in *input) word() (word string) {
	word, in.rest, _ = strings.Cut(in.rest, " ")
	return word
}

func (in *input) number() uint64 { return parseNumber(in.word()) }

func (in *input) list() (numbers []uint64) {
	if word := in.word(); word != "-" {
		for _, item := range strings.Split(word, ",") {
			numbers = append(numbers, parseNumber(item))
		}
	}
	return numbers
}

func parseNumber(word string) uint64 {
	number, err := strconv.ParseInt(word, 10, 64)
	if err != nil {
		panic(err)
	}
	return uint64(number)
}

func decodeData(word string) []byte {
	if word == "-" {
		return nil
	}
	data, err := base64.StdEncoding.DecodeString(word)
	if err != nil {
		panic(err)
	}
	return data
}

// output buffers the lines of one step, so that they need a single write.
type output struct{ buffer []byte }

func (o *output) begin(kind string) *output {
	if len(o.buffer) > 0 {
		o.buffer = append(o.buffer, '\n')
	}
	o.buffer = append(o.buffer, kind...)
	return o
}

func (o *output) text(text string) *output {
	if text != "" {
		o.buffer = append(append(o.buffer, ' '), strings.ReplaceAll(text, "\n", " ")...)
	}
	return o
}

func (o *output) number(numbers ...uint64) *output {
	for _, number := range numbers {
		o.buffer = strconv.AppendUint(append(o.buffer, ' '), number, 10)
	}
	return o
}

func (o *output) list(numbers []uint64) *output {
	if len(numbers) == 0 {
		return o.text("-")
	}
	separator := byte(' ')
	for _, number := range numbers {
		o.buffer = strconv.AppendUint(append(o.buffer, separator), number, 10)
		separator = ','
	}
	return o
}

func (o *output) data(data []byte) *output {
	if len(data) == 0 {
		return o.text("-")
	}
	start := len(o.buffer) + 1
	o.buffer = append(append(o.buffer, ' '), make([]byte, base64.StdEncoding.EncodedLen(len(data)))...)
	base64.StdEncoding.Encode(o.buffer[start:], data)
	return o
}

func (o *output) flush(to socket) error {
	for rest := append(o.buffer, '\n'); len(rest) > 0; {
		count, err := to.transfer(syscall.SYS_WRITE, rest)
		if err != nil {
			return err
		}
		rest = rest[count:]
	}
	o.buffer = o.buffer[:0]
	return nil
}

// Hash returns the 64-bit FNV-1a hash of data.
func Hash(data []byte) uint64 {
	hash := uint64(14695981039346656037)
	for _, b := range data {
		hash = (hash ^ uint64(b)) * 1099511628211
	}
	return hash
}

// AppendRecord appends a length-prefixed record to buffer, and returns the extended buffer.
func AppendRecord(buffer, record []byte) []byte {
	var length [4]byte
	binary.BigEndian.PutUint32(length[:], uint32(len(record)))
	return append(append(buffer, length[:]...), record...)
}

// SplitRecords returns the complete records at the start of data, and their total size.
func SplitRecords(data []byte) (records [][]byte, size int) {
	for len(data)-size >= 4 {
		end := size + 4 + int(binary.BigEndian.Uint32(data[size:]))
		if end > len(data) {
			break
		}
		records = append(records, data[size+4:end:end])
		size = end
	}
	return records, size
}

// RecoverRecords returns the records that a file held at the start. If a power loss has left an
// incomplete record at its end, that record is removed, so that the node can append again.
func (e *Env) RecoverRecords(file string) [][]byte {
	data := e.Files[file]
	records, size := SplitRecords(data)
	if size < len(data) {
		e.Replace(file, data[:size])
	}
	return records
}

// Store is a key/value state machine for the commands of Node.OnRequest. The zero value is empty.
type Store struct {
	values map[string]string
	digest uint64
}

// IsRead returns whether a command leaves the store unchanged.
func IsRead(command string) bool { return strings.HasPrefix(command, "get ") }

// Apply executes a command, and returns the result for Env.OK.
func (s *Store) Apply(command string) string {
	in := input{command}
	kind, key := in.word(), in.word()
	current, exists := s.values[key]
	if !exists {
		current = "-"
	}
	switch kind {
	case "get":
		return current
	case "put":
		s.put(key, in.rest)
		return ""
	case "cas":
		if in.word() != current {
			return "false"
		}
		s.put(key, in.rest)
		return "true"
	}
	panic("unknown command " + command)
}

func (s *Store) put(key, value string) {
	if s.values == nil {
		s.values = map[string]string{}
	}
	if old, exists := s.values[key]; exists {
		s.digest -= Hash([]byte(key + " " + old))
	}
	s.values[key] = value
	s.digest += Hash([]byte(key + " " + value))
}

// Digest returns a hash of the contents, for Env.ReportDigest.
func (s *Store) Digest() uint64 { return s.digest }

// Snapshot returns the contents in a deterministic encoding.
func (s *Store) Snapshot() (data []byte) {
	keys := make([]string, 0, len(s.values))
	for key := range s.values {
		keys = append(keys, key)
	}
	sort.Strings(keys)
	for _, key := range keys {
		data = AppendRecord(AppendRecord(data, []byte(key)), []byte(s.values[key]))
	}
	return data
}

// Restore replaces the contents with a snapshot.
func (s *Store) Restore(data []byte) {
	*s = Store{}
	records, _ := SplitRecords(data)
	for i := 0; i < len(records); i += 2 {
		s.put(string(records[i]), string(records[i+1]))
	}
}
