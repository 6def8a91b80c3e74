title: A deposed leader replicates its successor's entries in its own term
effect: data-loss
versions: [1.7.3]
found-by: hunt
upstream:
  status: described
  searched: 2026-12-30
  links:
    Antithesis: https://github.com/antithesishq/hashicorp-raft-formalized/blob/503bb076d808009a364b7a0f86e908f2d13489f9/antithesis-fm/patches/README.md
symptoms:
  - {finding: log-durability, within: 2s, node: any}
  - {finding: log-matching, within: 2s, node: any}
