package main

import (
	"fmt"
	"log"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"strings"

	"labrys.invalid/labrys/labrys-go"
)

// Students choose their own names. A field is used only if it is the only one that matches.
var (
	voteMethod      = regexp.MustCompile(`(?i)vote`)
	appendMethod    = regexp.MustCompile(`(?i)append|heartbeat`)
	snapshotMethod  = regexp.MustCompile(`(?i)snapshot`)
	preVoteName     = regexp.MustCompile(`(?i)pre_?vot`)
	termField       = regexp.MustCompile(`(?i)^(cur|current|my|leaders?|candidates?|followers?|reply)?_?term(id)?$`)
	grantedField    = regexp.MustCompile(`(?i)grant|^(is)?(voted?|success|ok|accept(ed)?|agreed?)$`)
	successField    = regexp.MustCompile(`(?i)succe|^(is)?(ok|accept(ed)?)$`)
	priorIndexField = regexp.MustCompile(`(?i)^prev?(ious)?_?(log)?_?(index|idx)$`)
	priorTermField  = regexp.MustCompile(`(?i)^prev?(ious)?_?(log)?_?term$`)
	lastIndexField  = regexp.MustCompile(`(?i)^last_?(log)?_?(index|idx)$`)
	lastTermField   = regexp.MustCompile(`(?i)^last_?(log)?_?term$`)
	entriesField    = regexp.MustCompile(`(?i)entr|logs?$`)
)

// method is an RPC handler, with the positions of the fields that Raft defines; -1 if unknown.
type method struct {
	reflect.Method
	// The kind of its requests, as in Summary; empty if it is unknown.
	kind, source                       string
	term, preVote, priorIndex, entries int
	priorTerm, replyTerm, accepted     int
}

var methods = findMethods()

func findMethods() map[string]*method {
	found := map[string]*method{}
	for raft, i := reflect.TypeOf(raftPrototype), 0; i < raft.NumMethod(); i++ {
		m := &method{Method: raft.Method(i)}
		if m.Type.NumIn() == 3 && m.Type.NumOut() == 0 && m.Type.In(2).Kind() == reflect.Ptr {
			m.identify()
			found[m.Name] = m
		}
	}
	return found
}

func methodNamed(name string) *method {
	if methods[name] == nil {
		log.Panicf("Raft has no RPC handler %s", name)
	}
	return methods[name]
}

func (m *method) identify() {
	function := runtime.FuncForPC(m.Func.Pointer())
	file, line := function.FileLine(function.Entry())
	m.source = fmt.Sprintf("the handler %s (%s:%d)", m.Name, path.Base(file), line)
	args, reply := m.Type.In(1), m.Type.In(2)
	m.term, m.replyTerm = field(args, termField, isInteger), field(reply, termField, isInteger)
	m.preVote = field(args, preVoteName, isBool)
	m.priorIndex, m.entries = field(args, priorIndexField, isInteger), field(args, entriesField, isSlice)
	m.priorTerm, m.accepted = field(args, priorTermField, isInteger), field(reply, successField, isBool)
	switch {
	case m.term < 0 || preVoteName.MatchString(m.Name):
	case voteMethod.MatchString(m.Name):
		m.kind, m.accepted = "vote-request", field(reply, grantedField, isBool)
		m.priorIndex, m.priorTerm = field(args, lastIndexField, isInteger), field(args, lastTermField, isInteger)
	case appendMethod.MatchString(m.Name):
		m.kind = "append-request"
	case snapshotMethod.MatchString(m.Name):
		m.kind = "snapshot-request"
	}
}

// canSummarize returns whether every vote can be observed. Otherwise, a leader would seem to lack votes.
func canSummarize() bool {
	count := 0
	for _, m := range methods {
		if voteMethod.MatchString(m.Name) && !preVoteName.MatchString(m.Name) {
			if m.kind == "" || m.accepted < 0 {
				return false
			}
			count++
		}
	}
	return count == 1
}

var summarizes = canSummarize()

func (m *method) summarize(args reflect.Value) labrys.Summary {
	if args = indirect(args); !summarizes || m.kind == "" || m.preVote >= 0 && args.Field(m.preVote).Bool() {
		return labrys.Summary{}
	}
	// The caller's type may differ from the handler's, as long as the names of their fields match.
	term := args.FieldByName(indirectType(m.Type.In(1)).Field(m.term).Name)
	if !term.IsValid() || intOf(term) < 0 {
		return labrys.Summary{}
	}
	summary := labrys.Summary{Kind: m.kind, Term: uint64(intOf(term)), Index: labrys.UnknownIndex}
	if m.kind != "snapshot-request" && m.priorIndex >= 0 && m.priorTerm >= 0 && args.Type() == indirectType(m.Type.In(1)) {
		summary.Index, summary.LogTerm = uint64(intAt(args, m.priorIndex)), uint64(intAt(args, m.priorTerm))
	}
	return summary
}

// isAccepted returns whether a reply grants the vote or accepts the entries. The sender ignores a reply
// from a later term.
func (m *method) isAccepted(request labrys.Summary, reply reflect.Value) bool {
	reply = indirect(reply)
	return m.accepted >= 0 && reply.Field(m.accepted).Bool() &&
		(m.replyTerm < 0 || intOf(reply.Field(m.replyTerm)) <= int(request.Term))
}

// lastEntry returns the command and index of the last entry in a request; "" if they are unknown.
func (m *method) lastEntry(args reflect.Value) (command string, index int) {
	if args = indirect(args); m.entries < 0 || m.priorIndex < 0 || args.Field(m.entries).Len() == 0 {
		return "", 0
	}
	entries := args.Field(m.entries)
	return commandOf(entries.Index(entries.Len() - 1)), intOf(args.Field(m.priorIndex)) + entries.Len()
}

// commandOf returns the client's command in an entry; "" if there is none.
func commandOf(entry reflect.Value) string {
	entry = indirect(entry)
	for i := 0; entry.Kind() == reflect.Struct && i < entry.NumField(); i++ {
		if value := indirect(entry.Field(i)); value.Kind() == reflect.String && strings.HasPrefix(value.String(), commandPrefix) {
			return value.String()
		}
	}
	return ""
}

// field returns the position of the only field with such a name and type, or -1.
func field(structure reflect.Type, name *regexp.Regexp, hasType func(reflect.Kind) bool) int {
	found := -1
	structure = indirectType(structure)
	for i := 0; structure.Kind() == reflect.Struct && i < structure.NumField(); i++ {
		if f := structure.Field(i); f.PkgPath == "" && name.MatchString(f.Name) && hasType(f.Type.Kind()) {
			if found >= 0 {
				return -1
			}
			found = i
		}
	}
	return found
}

func isInteger(kind reflect.Kind) bool { return kind >= reflect.Int && kind <= reflect.Uint64 }
func isBool(kind reflect.Kind) bool    { return kind == reflect.Bool }
func isSlice(kind reflect.Kind) bool   { return kind == reflect.Slice }

func intOf(value reflect.Value) int { return int(value.Convert(reflect.TypeOf(0)).Int()) }

func indirect(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Ptr || value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return value
}

func indirectType(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Ptr {
		t = t.Elem()
	}
	return t
}
