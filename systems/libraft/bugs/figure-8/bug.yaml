title: A leader commits entries of earlier terms (Figure 8)
effect: none
versions: [0.15.0]
found-by: report
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "524f735": https://github.com/canonical/raft/commit/524f735
symptoms:
  - {finding: own-term-commitment, set: {library: system}}
