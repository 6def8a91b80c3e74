# Known bugs in kafka-raft 4.4.0, for 'labrys hunt kraft --known FILE'.
known:
  # The report names a second bug with the same symptom.
  - finding: latest-voters
    version: 4.4.0
    set: {dynamic-quorum: "true"}
    issue: docs/findings/kraft-stale-voters.md
  - finding: nonempty-voters
    version: 4.4.0
    set: {dynamic-quorum: "true"}
    issue: docs/findings/kraft-empty-voters.md
  - finding: sole-voter-durability
    version: 4.4.0
    set: {skip-flush: "false"}
    issue: docs/findings/kraft-sole-voter.md
  - finding: crash
    at: "addAcknowledgementFrom: IllegalArgumentException Unexpected acknowledgement"
    version: 4.4.0
    set: {dynamic-quorum: "true"}
    issue: docs/findings/kraft-late-acknowledgment.md
  - finding: crash
    at: "handleVoteResponse: IllegalStateException Received unexpected invalid request"
    version: 4.4.0
    issue: docs/findings/kraft-restarted-candidate.md
  - finding: crash
    at: "QuorumState.initialize: IllegalArgumentException Local replica"
    version: 4.4.0
    set: {dynamic-quorum: "true"}
    issue: docs/findings/kraft-restarted-candidate.md
  # These two are wider than their bugs, which need a leader that removes itself.
  - finding: no-recovery
    version: 4.4.0
    set: {dynamic-quorum: "true"}
    faults: [remove]
    issue: docs/findings/kraft-two-voters.md
  - finding: failed-admin-operation
    version: 4.4.0
    set: {dynamic-quorum: "true"}
    faults: [remove]
    issue: docs/findings/kraft-removed-leader.md
