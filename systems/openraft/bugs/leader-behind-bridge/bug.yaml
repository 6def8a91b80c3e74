title: A leader without a quorum prevents the election of another
effect: outage
versions: [0.10.2]
found-by: report
upstream:
  status: reported
  searched: 2027-01-05
  links:
    "#2080": https://github.com/databendlabs/openraft/issues/2080
symptoms:
  - {finding: no-recovery, faults: [cut], set: {quorum-probe-ms: 0}}
