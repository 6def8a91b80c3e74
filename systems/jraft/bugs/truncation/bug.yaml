title: A node stops when it truncates its whole log
effect: crash
versions: [1.3.15.bugfix]
found-by: run
upstream:
  status: fixed
  searched: 2026-12-28
  links:
    "#1187": https://github.com/sofastack/sofa-jraft/issues/1187
