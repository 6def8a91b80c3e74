package main

import (
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"labrys.invalid/labrys/labrys-go"
)

// connections has one stream to each peer and one connection for each snapshot, like etcd.
type connections struct {
	// The peer of each connection, whose ID is its index plus 1.
	peers    []uint64
	streamTo map[uint64]uint64
}

func (c *connections) open(peer uint64) uint64 {
	c.peers = append(c.peers, peer)
	return uint64(len(c.peers))
}

func (n *node) send(messages ...Message) {
	for _, message := range messages {
		switch to := get(message.To); {
		case to == n.env.ID:
			n.step(message)
		case get(message.Type) == pb.MsgSnap && !n.streams:
			// The result of a datagram is unknown, so either report is legitimate.
			n.transmit(message)
			n.raw.ReportSnapshot(to, []raft.SnapshotStatus{raft.SnapshotFinish, raft.SnapshotFailure}[n.env.Rand.Intn(2)])
		case get(message.Type) == pb.MsgSnap:
			connection := n.open(to)
			n.env.Via(connection)
			n.transmit(message)
			n.env.CloseConnection(connection)
		case n.streams:
			if n.streamTo[to] == 0 {
				n.streamTo[to] = n.open(to)
			}
			n.env.Via(n.streamTo[to])
			n.transmit(message)
		default:
			n.transmit(message)
		}
	}
}

func (n *node) transmit(message Message) {
	summary := summarize(message)
	// With asynchronous writes, a heartbeat is answered before its term is durable. That promises nothing.
	if n.writeMode == asyncWrites && get(message.Type) == pb.MsgHeartbeatResp && summary.Term > n.storage.durableTerm {
		summary = labrys.Summary{}
	}
	n.env.ReportFields(describe(message))
	n.env.Send(get(message.To), marshal(message), summary)
}

func (n *node) OnClosed(connection uint64, isComplete bool) {
	switch peer := n.peers[connection-1]; {
	case n.streamTo[peer] == connection:
		delete(n.streamTo, peer)
		n.raw.ReportUnreachable(peer)
	case isComplete:
		n.raw.ReportSnapshot(peer, raft.SnapshotFinish)
	default:
		n.raw.ReportSnapshot(peer, raft.SnapshotFailure)
	}
	n.process()
}

// describe returns the type of a message, and the fields that its summary lacks.
func describe(m Message) string {
	switch {
	case get(m.Type) == pb.MsgApp:
		return fmt.Sprintf("MsgApp{Entries:%d Commit:%d}", len(m.Entries), get(m.Commit))
	case get(m.Type) == pb.MsgHeartbeat:
		return fmt.Sprintf("MsgHeartbeat{Commit:%d Context:%x}", get(m.Commit), m.Context)
	case get(m.Type) == pb.MsgHeartbeatResp:
		return fmt.Sprintf("MsgHeartbeatResp{Context:%x}", m.Context)
	case get(m.Type) == pb.MsgAppResp && get(m.Reject):
		return fmt.Sprintf("MsgAppResp{Index:%d RejectHint:%d}", get(m.Index), get(m.RejectHint))
	case get(m.Type) == pb.MsgSnap:
		return fmt.Sprintf("MsgSnap{Voters:%v}", m.Snapshot.Metadata.ConfState.Voters)
	case summarize(m).Kind == "":
		return fmt.Sprintf("%v{Index:%d}", get(m.Type), get(m.Index))
	}
	return ""
}

func summarize(m Message) labrys.Summary {
	switch get(m.Type) {
	case pb.MsgPreVote:
		return labrys.Summary{Kind: "prevote-request", Term: get(m.Term), Index: get(m.Index), LogTerm: get(m.LogTerm)}
	case pb.MsgPreVoteResp:
		return labrys.Summary{Kind: "prevote-response", Term: get(m.Term), OK: !get(m.Reject)}
	case pb.MsgVote:
		return labrys.Summary{Kind: "vote-request", Term: get(m.Term), Index: get(m.Index), LogTerm: get(m.LogTerm)}
	case pb.MsgVoteResp:
		return labrys.Summary{Kind: "vote-response", Term: get(m.Term), OK: !get(m.Reject)}
	case pb.MsgHeartbeat:
		// A heartbeat names no previous entry.
		return labrys.Summary{Kind: "append-request", Term: get(m.Term), Index: labrys.UnknownIndex}
	case pb.MsgApp:
		return labrys.Summary{Kind: "append-request", Term: get(m.Term), Index: get(m.Index), LogTerm: get(m.LogTerm)}
	case pb.MsgAppResp, pb.MsgHeartbeatResp:
		if get(m.Reject) {
			return labrys.Summary{Kind: "append-response", Term: get(m.Term)}
		}
		return labrys.Summary{Kind: "append-response", Term: get(m.Term), Index: get(m.Index), OK: true}
	case pb.MsgSnap:
		last := m.Snapshot.Metadata
		return labrys.Summary{Kind: "snapshot-request", Term: get(m.Term), Index: get(last.Index), LogTerm: get(last.Term)}
	case pb.MsgTimeoutNow:
		return labrys.Summary{Kind: "timeout-now", Term: get(m.Term)}
	}
	return labrys.Summary{}
}
