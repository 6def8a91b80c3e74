package main

import (
	"fmt"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"unsafe"
)

// The lab's interface does not expose the log, so this file reads it from the fields of the Raft, which
// it finds by their names. That is a guess. It is used to explain findings, and never causes one.

const maxFieldDepth = 3

var (
	logName         = regexp.MustCompile(`(?i)log|entr|^ents?$`)
	entryTermName   = regexp.MustCompile(`(?i)^(log|entry|leader)?_?term(id|received)?$`)
	entryIndexName  = regexp.MustCompile(`(?i)^(log|entry|command)?_?(index|idx)$`)
	currentTermName = regexp.MustCompile(`(?i)^(cur|current)?_?term(id)?$`)
	voteName        = regexp.MustCompile(`(?i)^voted?_?(for|to)?$`)
	commitName      = regexp.MustCompile(`(?i)^commit(t?ed)?_?(index|idx)?$`)

	logPath = findPath(logName, func(t reflect.Type) bool {
		return t.Kind() == reflect.Slice && field(t.Elem(), entryTermName, isInteger) >= 0
	})
	termPath, votePath = findPath(currentTermName, isIntegerType), findPath(voteName, isIntegerType)
	commitPath         = findPath(commitName, isIntegerType)
	lockPath           = findPath(regexp.MustCompile(""), func(t reflect.Type) bool {
		return reflect.PtrTo(indirectType(t)).Implements(reflect.TypeOf((*tryLocker)(nil)).Elem()) && indirectType(t).PkgPath() == "sync"
	})
	entryTerm, entryIndex = entryField(entryTermName), entryField(entryIndexName)
)

type tryLocker interface {
	TryLock() bool
	Unlock()
}

// estimate is what has been reported from the fields.
type estimate struct {
	snapshot snapshotHeader
	// The terms of the entries after the snapshot.
	terms              []int
	term, vote, commit int
	role               string
	// The highest term in which a leader has contacted the node.
	followedTerm int
	// 1 if the Raft counts its entries from 0, unlike the service.
	shift int
}

func isIntegerType(t reflect.Type) bool { return isInteger(t.Kind()) }

// findPath returns the path to the only matching field at the smallest depth of the Raft, or nil.
func findPath(name *regexp.Regexp, hasType func(reflect.Type) bool) []int {
	raft := reflect.TypeOf(raftPrototype).Elem()
	types, paths := []reflect.Type{raft}, [][]int{nil}
	for depth := 0; depth < maxFieldDepth; depth++ {
		var nextTypes []reflect.Type
		var nextPaths, found [][]int
		for i, t := range types {
			for j := 0; j < t.NumField(); j++ {
				f, path := t.Field(j), append(append([]int(nil), paths[i]...), j)
				if inner := indirectType(f.Type); name.MatchString(f.Name) && hasType(f.Type) {
					found = append(found, path)
				} else if inner.Kind() == reflect.Struct && inner.PkgPath() == raft.PkgPath() && inner != raft && inner.Name() != "Persister" {
					nextTypes, nextPaths = append(nextTypes, inner), append(nextPaths, path)
				}
			}
		}
		if len(found) == 1 {
			return found[0]
		} else if len(found) > 1 {
			return nil
		}
		types, paths = nextTypes, nextPaths
	}
	return nil
}

func entryField(name *regexp.Regexp) int {
	if logPath == nil {
		return -1
	}
	return field(entryType(), name, isInteger)
}

// at returns a field of the Raft; it is invalid if the path is nil or has a nil pointer.
func (n *node) at(path []int) reflect.Value {
	if path == nil {
		return reflect.Value{}
	}
	value := indirect(reflect.ValueOf(n.raft))
	for _, i := range path {
		if value.IsValid() {
			value = indirect(value.Field(i))
		}
	}
	return value
}

func intAt(structure reflect.Value, position int) int {
	if structure = indirect(structure); structure.IsValid() && position >= 0 {
		return intOf(structure.Field(position))
	}
	return -1
}

// Inspect reports what has changed in the fields, and returns whether it could read them.
func (n *node) Inspect() bool {
	log, term := n.at(logPath), n.at(termPath)
	if !log.IsValid() || !term.IsValid() {
		n.inspectSnapshot()
		return false
	}
	e, next := &n.estimate, n.estimate
	isReadable := !n.isLocked()
	if !isReadable && e.role == "" {
		// Nothing is known about a node that has just started.
		return false
	}
	if isReadable {
		next.term, next.vote, next.commit = intOf(term), -1, -1
		if vote := n.at(votePath); vote.IsValid() && intOf(vote) >= -1 {
			next.vote = intOf(vote) + 1
		}
		if commit := n.at(commitPath); commit.IsValid() {
			if intOf(commit) < 0 {
				e.shift = 1
			}
			next.commit = intOf(commit) + e.shift
		}
		n.inspectLog(log)
	}
	if next.term <= n.term {
		next.term, next.role = n.term, n.role
	} else {
		next.role = "follower"
	}
	// A node may append entries before it has been seen to lead.
	if _, lastTerm := e.last(); lastTerm == next.term && lastTerm > e.followedTerm {
		next.role = "leader"
	} else if next.role == "candidate" && next.term == e.followedTerm || next.role == "" {
		next.role = "follower"
	}
	if next.term != e.term || next.vote != e.vote || next.commit != e.commit || next.role != e.role {
		e.term, e.vote, e.commit, e.role = next.term, next.vote, next.commit, next.role
		n.reportEstimate("state", e.term, e.vote, e.role, e.commit)
	}
	return isReadable
}

func (n *node) reportEstimate(words ...interface{}) {
	n.ReportEstimate(strings.TrimSuffix(fmt.Sprintln(words...), "\n"))
}

// isLocked returns whether a goroutine may be in the middle of an update.
func (n *node) isLocked() bool {
	field := n.at(lockPath)
	if !field.IsValid() {
		return false
	}
	lock := reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Interface().(tryLocker)
	if !lock.TryLock() {
		return true
	}
	lock.Unlock()
	return false
}

func (n *node) inspectSnapshot() {
	e := &n.estimate
	if saved := n.savedSnapshot; saved.index > e.snapshot.index {
		kept := saved.index - e.snapshot.index
		if kept > len(e.terms) || e.terms[kept-1] != saved.term {
			kept = len(e.terms)
		}
		e.snapshot, e.terms = saved, e.terms[kept:]
		n.reportEstimate("snapshot", saved.index, saved.term)
	}
}

func (n *node) inspectLog(log reflect.Value) {
	n.inspectSnapshot()
	e, skip := &n.estimate, n.entriesInSnapshot(log)
	if skip < 0 {
		return
	}
	length, same := log.Len()-skip, len(e.terms)
	if length < same {
		same = length
	}
	for same > 0 && e.terms[same-1] != intAt(log.Index(skip+same-1), entryTerm) {
		same--
	}
	if same < len(e.terms) {
		n.reportEstimate("truncate", e.snapshot.index+same+1)
	}
	for e.terms = e.terms[:same]; len(e.terms) < length; {
		term := intAt(log.Index(skip+len(e.terms)), entryTerm)
		e.terms = append(e.terms, term)
		n.reportEstimate("entry", e.snapshot.index+len(e.terms), term, 0)
	}
	if _, lastTerm := e.last(); e.role == "" {
		// The node has just recovered these entries.
		e.followedTerm = lastTerm
	}
}

// entriesInSnapshot returns how many entries at the start of the log are placeholders, or are covered
// by the snapshot. It is negative if the log and the snapshot do not fit together.
func (n *node) entriesInSnapshot(log reflect.Value) int {
	snapshot := n.estimate.snapshot
	if log.Len() == 0 {
		return 0
	}
	first := commandOf(log.Index(0))
	if index := intAt(log.Index(log.Len()-1), entryIndex); index > 0 && n.estimate.shift == 0 {
		if index < snapshot.index || index-snapshot.index > log.Len() {
			return -1
		}
		return log.Len() - (index - snapshot.index)
	}
	if first == "" || strings.HasPrefix(first, commandPrefix+strconv.FormatUint(snapshot.request, 10)+" ") {
		return 1
	}
	return 0
}

func (e *estimate) follow(term int) {
	if term > e.followedTerm {
		e.followedTerm = term
	}
}

// last returns the index and term of the last entry.
func (e *estimate) last() (index, term int) {
	return e.snapshot.index + len(e.terms), e.termAt(e.snapshot.index + len(e.terms))
}

func (e *estimate) termAt(index int) int {
	if position := index - e.snapshot.index - 1; position >= 0 && position < len(e.terms) {
		return e.terms[position]
	}
	return e.snapshot.term
}

// describeFields returns the fields of an RPC's arguments or reply, with the terms of entries.
func describeFields(value reflect.Value) string {
	value = indirect(value)
	switch kind := value.Kind(); {
	case isInteger(kind):
		return strconv.Itoa(intOf(value))
	case kind == reflect.Bool:
		return strconv.FormatBool(value.Bool())
	case kind == reflect.Slice && value.Len() > 0 && entryTerm >= 0 && value.Type().Elem() == entryType():
		return fmt.Sprintf("(length %d, terms %d..%d)", value.Len(), intAt(value.Index(0), entryTerm), intAt(value.Index(value.Len()-1), entryTerm))
	case kind == reflect.Slice:
		return "(length " + strconv.Itoa(value.Len()) + ")"
	case kind == reflect.Struct:
		fields := make([]string, value.NumField())
		for i := range fields {
			fields[i] = value.Type().Field(i).Name + ":" + describeFields(value.Field(i))
		}
		return "{" + strings.Join(fields, " ") + "}"
	}
	return "?"
}

func entryType() reflect.Type {
	t := reflect.TypeOf(raftPrototype)
	for _, i := range logPath {
		t = indirectType(t).Field(i).Type
	}
	return t.Elem()
}
