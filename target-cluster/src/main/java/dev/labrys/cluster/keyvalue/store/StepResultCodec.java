package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.List;

/// Encodes results as a version byte, a type byte and the fields.
final class StepResultCodec {
  private static final int VERSION = 1;

  private static final int DONE = 1;
  private static final int FOUND = 2;
  private static final int TRUE = 3;
  private static final int FALSE = 4;
  private static final int ITEMS = 5;
  private static final int EACH = 6;
  private static final int MALFORMED = 16;
  private static final int NOT_A_QUERY = 17;
  private static final int NOT_A_TEXT = 18;
  private static final int FULL = 19;

  private StepResultCodec() {}

  static Bytes encode(StoreOperationResult answer) {
    WireWriter writer = new WireWriter(32).octet(VERSION);
    write(answer, writer);
    return writer.toBytes();
  }

  private static void write(StoreOperationResult answer, WireWriter writer) {
    switch (answer) {
      case StoreOperationResult.Done _ -> writer.octet(DONE);
      case StoreOperationResult.Found(Datum datum) -> datum.write(writer.octet(FOUND));
      case StoreOperationResult.Bool(boolean value) -> writer.octet(value ? TRUE : FALSE);
      case StoreOperationResult.Items(List<Datum> items) -> {
        writer.octet(ITEMS).number(items.size());
        items.forEach(item -> item.write(writer));
      }
      case StoreOperationResult.Batch(List<StoreOperationResult> answers) -> {
        writer.octet(EACH).number(answers.size());
        answers.forEach(part -> write(part, writer));
      }
      case StoreOperationResult.Refused(StoreOperationResult.Reason reason) ->
          writer.octet(
              switch (reason) {
                case MALFORMED -> MALFORMED;
                case NOT_A_QUERY -> NOT_A_QUERY;
                case NOT_A_TEXT -> NOT_A_TEXT;
                case FULL -> FULL;
              });
    }
  }

  static StoreOperationResult decode(Bytes bytes) throws WireFormatException {
    WireReader reader = new WireReader(bytes);
    if (reader.octet() != VERSION) {
      throw reader.malformedAt(0, "expected result format version " + VERSION);
    }
    int position = reader.position();
    int kind = reader.octet();
    StoreOperationResult answer =
        kind == EACH
            ? new StoreOperationResult.Batch(reader.list(StepResultCodec::readPart))
            : read(kind, position, reader);
    reader.end();
    return answer;
  }

  private static StoreOperationResult readPart(WireReader reader) throws WireFormatException {
    int position = reader.position();
    return read(reader.octet(), position, reader);
  }

  /// Reads an answer other than [StoreOperationResult.Batch].
  private static StoreOperationResult read(int kind, int position, WireReader reader)
      throws WireFormatException {
    return switch (kind) {
      case DONE -> new StoreOperationResult.Done();
      case FOUND -> new StoreOperationResult.Found(Datum.read(reader));
      case TRUE -> new StoreOperationResult.Bool(true);
      case FALSE -> new StoreOperationResult.Bool(false);
      case ITEMS -> new StoreOperationResult.Items(reader.list(Datum::read));
      case MALFORMED -> new StoreOperationResult.Refused(StoreOperationResult.Reason.MALFORMED);
      case NOT_A_QUERY -> new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_QUERY);
      case NOT_A_TEXT -> new StoreOperationResult.Refused(StoreOperationResult.Reason.NOT_A_TEXT);
      case FULL -> new StoreOperationResult.Refused(StoreOperationResult.Reason.FULL);
      default -> throw reader.malformedAt(position, "unknown result type");
    };
  }
}
