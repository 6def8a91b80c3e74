package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/// The counters of a store, in the order in which they first changed from zero.
final class Counters {

  private final Map<String, Long> totals = new LinkedHashMap<>();

  long total(String counter) {
    return totals.getOrDefault(counter, 0L);
  }

  StoreOperationResult add(String counter, long delta) {
    long total = total(counter) + delta;
    if (total == 0) {
      totals.remove(counter);
    } else {
      totals.put(counter, total);
    }
    return new StoreOperationResult.Found(Datum.of(total));
  }

  void write(WireWriter writer) {
    writer.number(totals.size());
    totals.forEach((counter, total) -> writer.text(counter).signed(total));
  }

  void read(WireReader reader) throws WireFormatException {
    for (int remaining = reader.count(); remaining > 0; remaining--) {
      totals.put(reader.text(), reader.signed());
    }
  }
}
