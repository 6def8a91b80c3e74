title: A leader that is elected during a membership change lacks a committed entry
effect: none
versions: ["0.9"]
needs: an even number of voters
found-by: hunt
upstream:
  status: not-searched
symptoms:
  - {finding: membership-overlap, within: 1s}
  - {finding: leader-completeness, within: 1s}
