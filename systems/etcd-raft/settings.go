package main

import (
	"log"
	"slices"
	"strconv"
	"time"

	"go.etcd.io/raft/v3"

	"labrys.invalid/labrys/labrys-go"
)

// The values of the setting writes.
const blockingWrites, overlappingWrites, asyncWrites = "blocking", "overlapping", "async"

// settings say how the adapter drives the library. etcd-raft.yaml describes them.
type settings struct {
	writeMode, confChange                                             string
	parallelWrite, followerReads, retryReads, streams, sendBeforeSync bool
	extraCalls                                                        bool
	busyTicks, atomicWrites                                           bool
	snapshotEntries, trailingEntries, maxPadding                      uint64
	applyDelay                                                        time.Duration
}

func readSettings(env *labrys.Env) settings {
	return settings{
		writeMode:       choiceSetting(env, "writes", blockingWrites, overlappingWrites, asyncWrites),
		confChange:      choiceSetting(env, "conf-change", "single", "auto", "joint", "auto-leave"),
		parallelWrite:   boolSetting(env, "parallel-write"),
		followerReads:   boolSetting(env, "follower-reads"),
		extraCalls:      boolSetting(env, "extra-calls"),
		retryReads:      boolSetting(env, "retry-reads"),
		busyTicks:       boolSetting(env, "busy-ticks"),
		streams:         boolSetting(env, "streams"),
		sendBeforeSync:  boolSetting(env, "send-before-sync"),
		snapshotEntries: numberSetting(env, "snapshot-entries"),
		trailingEntries: settingAtLeast(env, "trailing-entries", 0),
		maxPadding:      settingAtLeast(env, "max-padding", 0),
		atomicWrites:    boolSetting(env, "atomic-writes"),
		applyDelay:      time.Duration(numberSetting(env, "apply-delay-ms")) * time.Millisecond,
	}
}

func (n *node) libraryConfig() *raft.Config {
	applied := n.applied
	if n.extraCalls {
		// The library then starts after the stored snapshot.
		applied = 0
	}
	return &raft.Config{
		Logger:                    newLogger(n.env),
		ID:                        n.env.ID,
		ElectionTick:              electionTicks,
		HeartbeatTick:             heartbeatTicks,
		Storage:                   n.storage,
		Applied:                   applied,
		AsyncStorageWrites:        n.writeMode == asyncWrites,
		MaxSizePerMsg:             numberSetting(n.env, "max-message-size"),
		MaxCommittedSizePerReady:  numberSetting(n.env, "max-committed-size"),
		MaxUncommittedEntriesSize: numberSetting(n.env, "max-uncommitted-size"),
		MaxInflightMsgs:           int(numberSetting(n.env, "max-inflight")),
		MaxInflightBytes:          max(numberSetting(n.env, "max-inflight-bytes"), numberSetting(n.env, "max-message-size")),
		CheckQuorum:               boolSetting(n.env, "check-quorum"),
		PreVote:                   boolSetting(n.env, "pre-vote"),
		StepDownOnRemoval:         boolSetting(n.env, "step-down-on-removal"),
		// A datagram with a proposal could be duplicated, and this store has no client sessions.
		DisableProposalForwarding: !n.streams,
	}
}

func choiceSetting(env *labrys.Env, name string, choices ...string) string {
	if !slices.Contains(choices, env.Settings[name]) {
		log.Fatalf("the setting %s must be one of %v, not %q", name, choices, env.Settings[name])
	}
	return env.Settings[name]
}

func boolSetting(env *labrys.Env, name string) bool {
	value, err := strconv.ParseBool(env.Settings[name])
	if err != nil {
		log.Fatalf("the setting %s must be true or false, not %q", name, env.Settings[name])
	}
	return value
}

func numberSetting(env *labrys.Env, name string) uint64 { return settingAtLeast(env, name, 1) }

func settingAtLeast(env *labrys.Env, name string, least uint64) uint64 {
	value, err := strconv.ParseUint(env.Settings[name], 10, 31)
	if err != nil || value < least {
		log.Fatalf("the setting %s must be a number from %d on, not %q", name, least, env.Settings[name])
	}
	return value
}
