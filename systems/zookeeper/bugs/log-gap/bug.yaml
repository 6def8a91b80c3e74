title: A kill and a later power loss leave a gap in the log
effect: data-loss
versions: [3.10.0]
found-by: hunt
upstream:
  status: no-report-found
  searched: 2026-12-29
symptoms:
  - {finding: failed-restart, at: "onTxnLoaded: IllegalStateException Committed proposal cached out of order", faults: [power-loss]}
  - {finding: crash, at: "onTxnLoaded: IllegalStateException Committed proposal cached out of order", faults: [power-loss]}
  - {finding: failed-restart, at: "FileHeader.deserialize: EOFException", faults: [power-loss]}
  - {finding: crash, at: "FileHeader.deserialize: EOFException", faults: [power-loss]}
