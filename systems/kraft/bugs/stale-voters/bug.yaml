title: A node misses voter changes after a truncation, and committed records are lost
effect: data-loss
versions: [4.4.0]
needs: kraft.version=1
found-by: reading
upstream:
  status: described
  searched: 2026-12-29
  links:
    Specula: https://github.com/chia7712/Specula/blob/14140ee9a5d99a8f3a8ca3464dac4b3f5019b79d/.specula-output/analysis-report.md
symptoms:
  - {finding: latest-voters, set: {dynamic-quorum: "true"}}
