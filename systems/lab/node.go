// A key/value store on a Raft from the MIT labs. Their types differ from year to year, so this adapter
// uses reflection. The build generates makeRaft and raftPrototype.
package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"labrys.invalid/labrys/labrys-go"
	"labrys.invalid/labrys/labrys-go/goroutines"
	"labrys.invalid/labrys/labrys-go/hook"
)

// The parts of the lab, by their letters.
const electionPart, persistencePart, snapshotPart = "A", "C", "D"

const (
	pollInterval = 50 * time.Millisecond
	// A node is deadlocked if GetState blocks for this long while no RPC is in progress.
	deadlockTimeout = 4 * time.Second
	// Commands and snapshots start with these, so that they can be recognized.
	commandPrefix, snapshotPrefix = "request ", "snapshot"
)

type raft interface {
	GetState() (term int, isLeader bool)
	Start(command interface{}) (index, term int, isLeader bool)
}

type snapshotter interface {
	Snapshot(index int, snapshot []byte)
}

// conditionalInstaller is part of the interface in 2021 and 2022.
type conditionalInstaller interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

type persister interface {
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

// node is guarded by the lock of its process, which it never holds while it calls the Raft.
type node struct {
	*goroutines.Process
	raft      raft
	made      chan struct{}
	persister persister
	peers     map[interface{}]uint64
	through   string

	// What was last reported or observed.
	term, ledTerm  int
	role           string
	leader         uint64
	saved          []byte
	callsUnderWay  int
	lastCallEnded  time.Time
	savesCommands  bool
	unsavedEntries map[*handling]bool
	savedSnapshot  snapshotHeader
	estimate       estimate

	// The goroutine that reads applyCh, and the position that sent its current message.
	applier uint64
	sender  string

	// The state machine.
	store             labrys.Store
	applied, restored int
	snapshotEntries   int
	waiting           map[uint64]bool
}

func main() {
	features := "state apply"
	if canSummarize() {
		features += " messages"
	}
	goroutines.Serve(features, start)
}

func start(p *goroutines.Process) goroutines.Service {
	n := &node{
		Process:        p,
		made:           make(chan struct{}),
		peers:          map[interface{}]uint64{},
		through:        strings.ToUpper(strings.TrimLeft(p.Settings["through"], "23")),
		ledTerm:        -1,
		unsavedEntries: map[*handling]bool{},
		waiting:        map[uint64]bool{},
	}
	n.snapshotEntries, _ = strconv.Atoi(p.Settings["snapshot-entries"])
	signature := reflect.TypeOf(makeRaft)
	ends := reflect.MakeSlice(signature.In(0), len(p.Voters), len(p.Voters))
	for i := range p.Voters {
		ends.Index(i).Set(reflect.New(signature.In(0).Elem().Elem()))
		n.peers[ends.Index(i).Interface()] = uint64(i + 1)
	}
	n.persister = reflect.New(signature.In(2).Elem()).Interface().(persister)
	n.recoverPersister()
	hook.Call, hook.OnSave = n.call, n.save
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, signature.In(3).Elem()), 0)
	hook.Watch(applyCh)
	go n.applyAll(applyCh)
	n.raft = reflect.ValueOf(makeRaft).Call([]reflect.Value{
		ends, reflect.ValueOf(int(p.ID) - 1), reflect.ValueOf(n.persister), applyCh,
	})[0].Interface().(raft)
	close(n.made)
	n.Do(func() { n.Inspect() })
	n.poll()
	go func() {
		for {
			time.Sleep(pollInterval)
			n.poll()
		}
	}()
	return n
}

func (n *node) recoverPersister() {
	records, _ := labrys.SplitRecords(n.Files["persister"])
	if len(records) == 0 {
		return
	}
	state, snapshot := records[0], records[1]
	if len(snapshot) == 0 {
		snapshot = nil
	}
	switch persister := n.persister.(type) {
	case interface{ Save(state, snapshot []byte) }:
		persister.Save(state, snapshot)
	case interface{ SaveStateAndSnapshot(state, snapshot []byte) }:
		persister.SaveStateAndSnapshot(state, snapshot)
	case interface{ SaveRaftState(state []byte) }:
		persister.SaveRaftState(state)
	}
	if bytes.HasPrefix(snapshot, []byte(snapshotPrefix)) {
		n.savedSnapshot = headerOf(snapshot)
		n.Do(func() { n.restore(snapshot) })
	}
}

// save copies the persister to the simulated disk.
func (n *node) save() {
	n.Lock()
	defer n.Unlock()
	data := labrys.AppendRecord(labrys.AppendRecord(nil, n.persister.ReadRaftState()), n.persister.ReadSnapshot())
	if n.through < persistencePart || bytes.Equal(data, n.saved) {
		return
	}
	n.saved, n.savedSnapshot = data, headerOf(n.persister.ReadSnapshot())
	n.savesCommands = n.savesCommands || bytes.Contains(data, []byte(commandPrefix))
	for h := range n.unsavedEntries {
		n.trackEntry(h)
	}
	n.Replace("persister", data)
	n.Fsync()
}

// poll reports the result of GetState, or a deadlock if there is none.
func (n *node) poll() {
	var watchdog *time.Timer
	poller := hook.Goroutine()
	watchdog = time.AfterFunc(deadlockTimeout, func() {
		n.Lock()
		defer n.Unlock()
		if n.callsUnderWay > 0 || time.Since(n.lastCallEnded) < deadlockTimeout {
			watchdog.Reset(time.Second)
			return
		}
		n.ReportViolation("No Deadlock", fmt.Sprintf("GetState on n%d has been blocked for at least %v\t%s",
			n.ID, deadlockTimeout, strings.Join(describeDeadlock(poller, n.applier), "\t")))
	})
	term, isLeader := n.raft.GetState()
	watchdog.Stop()
	n.Do(func() {
		// The result may be older than the last message, so only a later term ends a leadership.
		if isLeader {
			n.observe(term, "leader")
		} else {
			n.observe(term, "")
		}
	})
}

// observe reports that the node has acted in a term, and in which role if that is known.
func (n *node) observe(term int, role string) {
	if term < 0 {
		term = 0
	}
	isNewTerm := term > n.term || n.role == ""
	if !isNewTerm && (term < n.term || role == "" || role == n.role || n.role == "leader") {
		return
	}
	if role == "" {
		role = "follower"
	} else if role == "leader" {
		n.ledTerm = term
	}
	n.term, n.role = term, role
	n.ReportRole(uint64(term), role)
}

// OnRequest passes reads through the log too, so that they are linearizable.
func (n *node) OnRequest(id uint64, command string) {
	if n.through == electionPart {
		n.Do(func() { n.serveWithoutLog(id, command) })
		return
	}
	n.Do(func() { n.waiting[id] = true })
	if _, _, isLeader := n.raft.Start(fmt.Sprintf("%s%d %s;", commandPrefix, id, command)); !isLeader {
		n.Do(func() { n.Redirect(id, n.leader) })
	}
}

// serveWithoutLog lets clients observe whether there is a leader. The store stays empty.
func (n *node) serveWithoutLog(id uint64, command string) {
	if !labrys.IsRead(command) {
		n.Fail(id, "the log is not implemented")
	} else if n.role == "leader" {
		n.OK(id, n.store.Apply(command))
	} else {
		n.Redirect(id, n.leader)
	}
}

// applyAll is the only reader of applyCh, and calls the Raft between messages, as the course's tests do.
func (n *node) applyAll(applyCh reflect.Value) {
	n.applier = hook.Goroutine()
	for {
		message, isOpen := applyCh.Recv()
		if !isOpen {
			return
		}
		n.sender = hook.Sender()
		if valid := message.FieldByName("SnapshotValid"); valid.IsValid() && valid.Bool() {
			n.install(message)
			continue
		}
		index := message.FieldByName("CommandIndex")
		if valid := message.FieldByName("CommandValid"); !valid.IsValid() {
			index = message.FieldByName("Index")
		} else if !valid.Bool() {
			continue
		}
		var snapshot []byte
		n.Do(func() { snapshot = n.apply(intOf(index), message.FieldByName("Command").Interface()) })
		if snapshot != nil {
			<-n.made
			n.raft.(snapshotter).Snapshot(intOf(index), snapshot)
		}
	}
}

// apply executes a command, and returns a snapshot if one is due.
func (n *node) apply(index int, command interface{}) []byte {
	// The course's tests ignore the placeholder at index 0, and in 2021 also entries within a snapshot.
	_, mayRepeat := interface{}(raftPrototype).(conditionalInstaller)
	if index == 0 || mayRepeat && index <= n.restored {
		return nil
	}
	// Anything but a string is a no-op of the Raft's own.
	text, _ := command.(string)
	n.Inspect()
	n.ReportSource(n.sender)
	n.ReportApply(uint64(index), labrys.Hash([]byte(text)))
	n.ReportSource("")
	n.applied = index
	var id uint64
	if strings.HasPrefix(text, commandPrefix) {
		number, command, _ := strings.Cut(strings.TrimSuffix(text[len(commandPrefix):], ";"), " ")
		var err error
		if id, err = strconv.ParseUint(number, 10, 64); err != nil {
			panic(err)
		}
		result := n.store.Apply(command)
		if n.waiting[id] {
			delete(n.waiting, id)
			n.OK(id, result)
		}
	}
	if n.through < snapshotPart || n.snapshotEntries == 0 || index%n.snapshotEntries != 0 {
		return nil
	}
	data := bytes.NewBufferString(snapshotPrefix)
	binary.Write(data, binary.BigEndian, [3]uint64{uint64(index), uint64(n.estimate.termAt(index)), id})
	return append(data.Bytes(), n.store.Snapshot()...)
}

func (n *node) install(message reflect.Value) {
	snapshot := message.FieldByName("Snapshot").Bytes()
	term, index := intOf(message.FieldByName("SnapshotTerm")), intOf(message.FieldByName("SnapshotIndex"))
	if index == 0 && len(snapshot) == 0 {
		return
	}
	<-n.made
	if installer, ok := n.raft.(conditionalInstaller); ok && !installer.CondInstallSnapshot(term, index, snapshot) {
		return
	}
	n.Lock()
	defer n.Unlock()
	n.ReportSource(n.sender)
	defer n.ReportSource("")
	if headerOf(snapshot).index != index {
		n.ReportViolation("Snapshot Integrity", fmt.Sprintf(
			"n%d applied a snapshot with SnapshotIndex %d, but its data covers the entries up to %d", n.ID, index, headerOf(snapshot).index))
		return
	}
	n.restore(snapshot)
}

func (n *node) restore(snapshot []byte) {
	n.applied, n.restored = headerOf(snapshot).index, headerOf(snapshot).index
	n.store.Restore(snapshot[snapshotHeaderSize:])
	n.ReportRestore(uint64(n.applied))
}

// snapshotHeader describes the last entry that a snapshot covers.
type snapshotHeader struct {
	index, term int
	request     uint64
}

const snapshotHeaderSize = len(snapshotPrefix) + 3*8

// headerOf returns zeros if the data is not a snapshot.
func headerOf(snapshot []byte) snapshotHeader {
	if !bytes.HasPrefix(snapshot, []byte(snapshotPrefix)) || len(snapshot) < snapshotHeaderSize {
		return snapshotHeader{}
	}
	word := func(i int) uint64 { return binary.BigEndian.Uint64(snapshot[len(snapshotPrefix)+8*i:]) }
	return snapshotHeader{int(word(0)), int(word(1)), word(2)}
}
