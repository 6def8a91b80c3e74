package main

import (
	"bytes"
	"fmt"

	"github.com/hashicorp/raft"
)

// contract is what a node remembers to check the values that the library stores and returns.
//
// The checks must not affect a run, so they use no maps, which draw random numbers, and call only
// getters of the library. Each returns nil if the value is correct, or if compaction has removed the evidence.
type contract struct {
	// The highest term and snapshot index that have been synced.
	syncedTerm, syncedSnapshot uint64
	// The index of the last entry or snapshot that the FSM has received.
	delivered uint64
	// The configurations that were decoded for reports.
	configurations []decodedConfiguration
	// The commands that were ever stored, and those whose error promises that they never are.
	stored, refused []string
}

type decodedConfiguration struct {
	data []byte
	raft.Configuration
}

// response is the result of the FSM, with the entry that caused it.
type response struct {
	entry  *raft.Log
	result string
}

type violation struct{ property, evidence string }

func violated(property, format string, args ...any) *violation {
	return &violation{property, fmt.Sprintf(format, args...)}
}

// require reports the result of a check. The caller must hold the lock.
func (n *node) require(v *violation) {
	if v != nil {
		n.ReportViolation(v.property, fmt.Sprintf("n%d %s", n.ID, v.evidence))
	}
}

// requireUnlocked is for other callers. It takes the lock only for a violation.
func (n *node) requireUnlocked(v *violation) {
	if v != nil {
		n.Do(func() { n.require(v) })
	}
}

// checkWrite checks a write before it is performed.
func (n *node) checkWrite(w write) *violation {
	switch {
	case w.Key == termKey && parseNumber(string(w.Value)) < n.currentTerm():
		return violated("Monotone Term", "replaced its stored term %d with %s", n.currentTerm(), w.Value)
	case w.DeleteTo > n.syncedSnapshot && n.entries[w.DeleteTo+1] != nil:
		return violated("Log Compaction", "deleted the entries %d to %d and kept later ones, but its synced snapshot ends at %d",
			w.DeleteFrom, w.DeleteTo, n.syncedSnapshot)
	case w.Snapshot != nil:
		return n.checkSnapshot(w.Snapshot.Meta)
	}
	for _, entry := range w.Entries {
		if entry.Type != raft.LogCommand {
			continue
		}
		n.stored = append(n.stored, string(entry.Data))
		if contains(n.refused, string(entry.Data)) {
			return violated("Write Result", "stored the request %q after it had refused it", entry.Data)
		} else if !bytes.Equal(entry.Extensions, n.extensions(entry.Data)) {
			return violated("Log Matching", "stored entry %d with the wrong extensions %q", entry.Index, entry.Extensions)
		}
	}
	return nil
}

// checkSnapshot compares the configuration of a snapshot with the log, if that contains its last entry.
func (n *node) checkSnapshot(meta raft.SnapshotMeta) *violation {
	if last := n.entries[meta.Index]; last == nil || last.Term != meta.Term {
		return nil
	}
	want, index := n.configurationAt(meta.Index)
	if index != 0 && (index != meta.ConfigurationIndex || suffragesOf(want) != suffragesOf(meta.Configuration)) {
		return violated("Current Voters", "stored a snapshot at entry %d with the configuration %v of entry %d, but its log has %v at entry %d",
			meta.Index, meta.Configuration.Servers, meta.ConfigurationIndex, want.Servers, index)
	}
	return nil
}

// checkSentTerm checks the term of a message other than a pre-vote.
func (n *node) checkSentTerm(term uint64) *violation {
	if term > n.syncedTerm {
		return violated("Hard State", "sent a message in term %d, but has synced only term %d", term, n.syncedTerm)
	}
	return nil
}

// checkInstalled checks a snapshot request that has succeeded.
func (n *node) checkInstalled(r *raft.InstallSnapshotRequest) *violation {
	if last := n.entries[r.LastLogIndex]; r.LastLogIndex > n.syncedSnapshot && (last == nil || last.Term != r.LastLogTerm) {
		return violated("Log Durability", "acknowledged a snapshot at entry %d that it has not synced", r.LastLogIndex)
	}
	return nil
}

// checkDelivery checks an entry that the library passes to the FSM.
func (n *node) checkDelivery(entry *raft.Log) *violation {
	previous, stored := n.delivered, n.entries[entry.Index]
	n.delivered = entry.Index
	if stored != nil && entry.Index > n.snapshotIndex() && (entry.Term != stored.Term || hashOf(entry) != hashOf(stored) ||
		!bytes.Equal(entry.Extensions, stored.Extensions) || !entry.AppendedAt.Equal(stored.AppendedAt)) {
		return violated("State Machine Safety", "applied %+v, but has stored %+v", *entry, *stored)
	}
	return n.checkCovers("Apply Order", "an applied entry", previous, entry.Index-1)
}

// checkCovers checks that an FSM that has received the entry delivered needs no further one up to last.
func (n *node) checkCovers(property, subject string, delivered, last uint64) *violation {
	for index := delivered + 1; index <= last; index++ {
		if entry := n.entries[index]; entry != nil && (entry.Type == raft.LogCommand ||
			entry.Type == raft.LogConfiguration && n.Settings["batching-fsm"] == "true") {
			return violated(property, "has not passed entry %d to its FSM, although %s covers it", index, subject)
		}
	}
	return nil
}

// checkProgress checks the result of AppliedIndex.
func (n *node) checkProgress(applied, commit uint64) *violation {
	if applied > commit && applied > n.snapshotIndex() {
		return violated("Commitment", "has the applied index %d, but the commit index %d", applied, commit)
	}
	return nil
}

// checkResponse checks the index and the response of a successful Apply.
func (n *node) checkResponse(command []byte, index uint64, r response) *violation {
	if index != r.entry.Index || !bytes.Equal(command, r.entry.Data) {
		return violated("Write Result", "answered the request %q with the index %d, and the response to %q at entry %d",
			command, index, r.entry.Data, r.entry.Index)
	}
	return nil
}

// checkRefusal checks the errors of Apply that promise that nothing is appended.
func (n *node) checkRefusal(command []byte, err error) *violation {
	if err == raft.ErrNotLeader || err == raft.ErrEnqueueTimeout || err == raft.ErrLeadershipTransferInProgress {
		n.refused = append(n.refused, string(command))
		if contains(n.stored, string(command)) {
			return violated("Write Result", "stored the request %q, and then refused it: %v", command, err)
		}
	}
	return nil
}

// checkBarrier checks the index of a successful Barrier.
func (n *node) checkBarrier(index uint64) *violation {
	if entry := n.entries[index]; index > n.snapshotIndex() && (entry == nil || entry.Type != raft.LogBarrier) {
		return violated("Write Result", "answered a barrier with the index %d, where it has none", index)
	}
	return n.checkCovers("Write Result", "a successful barrier", n.delivered, index)
}

// checkChange checks that the entry of a successful membership change has that change, and no other.
func (n *node) checkChange(c change, index uint64) *violation {
	before, beforeIndex := n.configurationAt(index - 1)
	after, afterIndex := n.configurationAt(index)
	want := suffragesOf(before)
	want[c.server] = c.transition[want[c.server]]
	if afterIndex != 0 && (afterIndex != index || beforeIndex != 0 && want != suffragesOf(after)) {
		return violated("Write Result", "answered a change of n%d with the index %d, where the configuration goes from %v to %v",
			c.server, index, before.Servers, after.Servers)
	}
	return nil
}

// configurationAt returns the last stored configuration up to an entry, and its index, or 0 if it is unknown.
func (n *node) configurationAt(index uint64) (raft.Configuration, uint64) {
	for ; index > 0; index-- {
		for _, s := range n.snapshots {
			if s.Meta.Index == index {
				return s.Meta.Configuration, s.Meta.ConfigurationIndex
			}
		}
		if entry := n.entries[index]; entry == nil {
			break
		} else if entry.Type == raft.LogConfiguration {
			for _, c := range n.configurations {
				if bytes.Equal(c.data, entry.Data) {
					return c.Configuration, index
				}
			}
			break
		}
	}
	return raft.Configuration{}, 0
}

type suffrage int

const absent, nonvoter, voter suffrage = 0, 1, 2

// transition maps the suffrage of a server before a change to that after it.
type transition [3]suffrage

var (
	addition         = transition{voter, voter, voter}
	nonvoterAddition = transition{nonvoter, nonvoter, voter}
	demotion         = transition{absent, nonvoter, nonvoter}
	removal          = transition{absent, absent, absent}
)

type change struct {
	server     uint64
	transition transition
}

func suffragesOf(c raft.Configuration) (suffrages [maxNodes + 1]suffrage) {
	for _, server := range c.Servers {
		id := parseNumber(string(server.ID))
		if suffrages[id] = nonvoter; server.Suffrage == raft.Voter {
			suffrages[id] = voter
		}
	}
	return suffrages
}
