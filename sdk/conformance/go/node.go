// The conformance node of the Go client. vectors.txt specifies its behavior.
package main

import (
	"fmt"
	"math"
	"strings"
	"time"

	"labrys.invalid/labrys/labrys-go"
)

type node struct {
	*labrys.Env
	store labrys.Store
}

func main() { labrys.Serve("state members", start) }

func start(env *labrys.Env) labrys.Node {
	env.Print(fmt.Sprintf("node %d starts at %d", env.ID, env.Now))
	env.ReportVoters(env.Voters, nil)
	if env.ID == 2 {
		env.Replace("text", []byte(env.Settings["text"]))
		env.Replace("data", env.Files["data"])
	}
	for _, record := range env.RecoverRecords("log") {
		env.Print(string(record))
	}
	return &node{Env: env}
}

func (n *node) OnMessage(from uint64, data []byte) { n.Send(from, data, labrys.Summary{}) }
func (n *node) OnTimer(id int)                     { n.SetTimer(id, n.Now) }
func (n *node) OnSynced(id uint64)                 { n.Sync(id) }
func (n *node) OnTransfer(id, target uint64)       { n.Redirect(id, target) }
func (n *node) OnSnapshot(id uint64)               { n.OK(id, "") }
func (n *node) OnCampaign(id uint64)               { n.Fail(id, "campaign") }

func (n *node) OnClosed(connection uint64, isComplete bool) {
	to := uint64(2)
	if isComplete {
		to = 3
	}
	n.Via(connection)
	n.Send(to, nil, labrys.Summary{})
	n.CloseConnection(connection)
}

func (n *node) OnMembers(id uint64, voters, learners []uint64) {
	n.ReportVoters(voters, learners)
	n.OK(id, "")
}

func (n *node) OnRequest(id uint64, command string) {
	switch strings.Fields(command)[0] {
	case "texts":
		for _, text := range []string{"", "two\nlines"} {
			n.OK(id, text)
			n.Fail(id, text)
			n.Unknown(id, text)
			n.Print(text)
		}
	case "outputs":
		n.outputs()
	case "crash":
		panic("on purpose")
	case "abort":
		n.Abort("on purpose")
	case "events":
		n.events(id)
	case "annotations":
		n.ReportSource("vote (raft:7)")
		n.ReportFields("Term: 3")
		n.ReportCause(2)
	case "estimate":
		n.ReportEstimate("truncate 4")
	case "hash":
		n.ReportDigest(0, labrys.Hash([]byte("foobar")))
	case "get", "put", "cas":
		n.OK(id, n.store.Apply(command))
	case "restore":
		snapshot, digest := n.store.Snapshot(), n.store.Digest()
		n.store.Apply("put stale 1")
		n.Print(fmt.Sprint(n.store.Digest() == digest))
		n.store.Restore(snapshot)
		n.Print(fmt.Sprint(n.store.Digest() == digest))
	case "records":
		n.Append("log", labrys.AppendRecord(labrys.AppendRecord(nil, []byte("abc")), []byte("defg")))
	default:
		n.Print(command)
		n.OK(id, command)
	}
}

func (n *node) outputs() {
	n.Send(2, []byte("hi"), labrys.Summary{Kind: "vote-request", Term: 3, Index: 4, LogTerm: 2})
	n.Send(2, nil, labrys.Summary{Kind: "append-request", Term: 3, Index: labrys.UnknownIndex})
	n.Send(2, nil, labrys.Summary{Kind: "append-response", Term: 3, Index: 4, OK: true})
	n.SetTimer(1, -time.Second)
	n.CancelTimer(1)
	n.Append("log", []byte("hi"))
	n.Delete("log")
	n.Fsync()
	n.SyncFile(1, "log")
	n.FsyncFile("log")
}

func (n *node) events(id uint64) {
	n.ReportState(0, 0, "follower", 0)
	n.ReportRole(1, "precandidate")
	n.ReportState(2, 1, "candidate", 3)
	n.ReportState(math.MaxInt64, 1, "leader", 3)
	n.ReportVoters([]uint64{1, 2}, []uint64{3})
	n.ReportEntry(4, 2, math.MaxUint64)
	n.ReportConfig(4, []uint64{1, 2}, []uint64{3})
	n.ReportConfig(4, nil, nil)
	n.ReportTruncate(4)
	n.ReportSnapshot(3, 2)
	n.ReportDurable(3, 2)
	n.ReportApply(4, 1<<63)
	n.ReportRestore(3)
	n.ReportDigest(4, math.MaxUint64)
	n.ReportRead(id)
	n.ReportExecute(5, 6, 4)
	n.ReportViolation("My Own Rule", "two\nlines")
}
