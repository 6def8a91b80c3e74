// Package labrys connects a Raft library to the Labrys simulator: implement [Node], and call [Serve].
// For a library that starts goroutines, sleeps or blocks, use the package goroutines. The package
// labrystest runs regression tests. To create an adapter, run this in the library's module:
//
//	labrys systems new labrys --simulated
//
// # Network, time and storage
//
// A node does everything through its [Env]. It sends with [Env.Send], and waits with [Env.SetTimer].
// It can read its files only as they were at its start, so it keeps its state in memory too:
//
//	env.Append("log", labrys.AppendRecord(nil, change))
//	env.Fsync()
//
//	changes := env.RecoverRecords("log") // after a restart
//
// [Store] is a state machine for the commands of clients.
//
// # Features
//
// Labrys always checks linearizability, recovery and crashes. Each feature that is passed to [Serve]
// enables more invariants or faults, and requires the node to use or implement the following:
//
//   - state: [Env.ReportState] or [Env.ReportRole]
//   - log: [Env.ReportEntry], [Env.ReportTruncate] and [Env.ReportSnapshot]
//   - apply: [Env.ReportApply] and [Env.ReportRestore]
//   - messages: a [Summary] of each message
//   - durable: [Env.ReportDurable]
//   - members, learners: [MembersHandler] and [Env.ReportVoters]
//   - config-at-append, config-at-commit or config-at-apply: [Env.ReportConfig]
//   - transfer, snapshot, campaign: [TransferHandler], [SnapshotHandler], [CampaignHandler]
//
// Report an event before any message or reply that depends on it: first log changes, then the state,
// then applied entries. At a start, first report the recovered snapshot, entries, voters and state.
// docs/reference/simulator-protocol.md in Labrys defines all features and events.
package labrys
