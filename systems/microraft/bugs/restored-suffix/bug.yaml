title: A crash during the installation of a snapshot restores conflicting entries
effect: none
versions: ["0.9"]
found-by: hunt
upstream:
  status: not-searched
symptoms:
  - {finding: log-matching, version: "0.9", within: 2s}
