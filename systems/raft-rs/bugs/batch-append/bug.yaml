title: A leader commits an entry that only it has
effect: data-loss
versions: [0.7.0]
needs: "`batch_append`"
found-by: reading
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "probably #599": https://github.com/tikv/raft-rs/issues/599
symptoms:
  - {finding: log-durability, set: {batch-append: "true"}, within: 1s}
  - {finding: crash, at: conflict with committed entry, within: 1s}
