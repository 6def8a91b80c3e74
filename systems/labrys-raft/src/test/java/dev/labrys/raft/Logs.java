package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import java.util.ArrayList;
import java.util.List;

/// Builds logs in the notation of the paper's figures: one term per entry.
final class Logs {
  private Logs() {}

  /// Returns entries from index 1 for `terms`, such as "1,1,2". The command identifies the
  /// position: entry 2 of term 1 is "b1" in every log.
  static List<Entry> ofTerms(String terms) {
    List<Entry> entries = new ArrayList<>();
    if (!terms.isEmpty()) {
      for (String term : terms.split(",", -1)) {
        entries.add(entry(entries.size() + 1, Long.parseLong(term)));
      }
    }
    return entries;
  }

  /// Returns the entry that the leader of `term` creates at `index`.
  static Entry entry(long index, long term) {
    return new Entry(
        index, term, new Content.Command(Bytes.of((char) ('a' + index - 1) + "" + term)));
  }

  /// Returns the terms of the entries that have not been compacted.
  static String terms(LogView log) {
    List<String> terms = new ArrayList<>();
    for (long index = log.snapshot().index() + 1; index <= log.last().index(); index++) {
      terms.add(Long.toString(log.termAt(index)));
    }
    return String.join(",", terms);
  }
}
