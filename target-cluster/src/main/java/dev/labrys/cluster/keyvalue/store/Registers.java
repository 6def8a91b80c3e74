package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/// The registers of a store, in the order in which they were first set.
final class Registers {

  /// The maximum size of a string that grows by appending.
  static final int MAX_TEXT_BYTES = 1 << 24;

  private final Map<String, Datum> values = new LinkedHashMap<>();

  Datum value(String register) {
    return values.getOrDefault(register, Datum.nothing());
  }

  StoreOperationResult put(String register, Datum value) {
    if (value.isNothing()) {
      values.remove(register);
    } else {
      values.put(register, value.compact());
    }
    return new StoreOperationResult.Done();
  }

  StoreOperationResult compareAndSet(String register, Datum expected, Datum replacement) {
    boolean isExpected = value(register).equals(expected);
    if (isExpected) {
      put(register, replacement);
    }
    return new StoreOperationResult.Bool(isExpected);
  }

  StoreOperationResult append(String register, Datum.Text suffix) {
    return switch (value(register)) {
      case Datum.Nothing _ -> put(register, suffix);
      case Datum.Int _ -> new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_TEXT);
      case Datum.Text(Bytes text) ->
          suffix.utf8().length() > MAX_TEXT_BYTES - text.length()
              ? new StoreOperationResult.Refused(StoreOperationResult.Reason.FULL)
              : put(register, new Datum.Text(text.and(suffix.utf8())));
    };
  }

  void write(WireWriter writer) {
    writer.number(values.size());
    values.forEach((register, value) -> value.write(writer.text(register)));
  }

  void read(WireReader reader) throws WireFormatException {
    for (int remaining = reader.count(); remaining > 0; remaining--) {
      values.put(reader.text(), Datum.read(reader).compact());
    }
  }
}
