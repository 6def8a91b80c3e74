title: A purge during replication makes a follower skip entries
effect: data-loss
versions: [0.9.26]
found-by: hunt
upstream:
  status: reported
  searched: 2026-12-29
  links:
    "#1795": https://github.com/databendlabs/openraft/issues/1795
    test for 0.10: https://github.com/databendlabs/openraft/blob/6d319887582381a21342e17f4f792719db462fb9/tests/tests/replication/t65_closed_stream_read_holds_back_purge.rs
symptoms:
  - {finding: crash, at: "assertion failed get_log_id index prev_log_id next_index", within: 2s, node: any}
