title: A follower replies to a null address after a change of term
effect: crash
versions: [0.15.0]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "35479fc": https://github.com/canonical/raft/commit/35479fc
symptoms:
  - {finding: crash, at: invalid server ID, set: {library: system}, faults: [message-during-sync]}
