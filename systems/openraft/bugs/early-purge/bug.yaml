title: A follower purges its log before its snapshot is durable
effect: crash
versions: [0.9.26]
found-by: hunt
upstream:
  status: fixed
  searched: 2026-12-29
  links:
    ee460f37: https://github.com/databendlabs/openraft/commit/ee460f376561a3a36bbd11244aa5846b207345d3
symptoms:
  - {finding: crash, at: "Engine::startup: invalid state expect self purge_upto", within: 10s}
  - {finding: crash, at: "Raft new failed when Read LogIndex Failed to", within: 10s}
