package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.List;

/// Encodes operations as a version byte, a type byte and the fields.
final class StoreOperationCodec {
  private static final int VERSION = 1;

  private static final int PUT = 1;
  private static final int APPEND = 2;
  private static final int DELETE = 3;
  private static final int COMPARE_AND_SET = 4;
  private static final int APPEND_ITEM = 5;
  private static final int ADD = 6;
  private static final int INSERT = 8;
  private static final int ENQUEUE = 10;
  private static final int DEQUEUE = 11;
  private static final int ACQUIRE = 13;
  private static final int RELEASE = 15;
  private static final int ALL_STEPS = 16;

  private static final int GET = 64;
  private static final int READ_LIST = 65;
  private static final int ITEM_AT = 66;
  private static final int TOTAL = 67;
  private static final int ELEMENTS = 69;
  private static final int ALL_QUERIES = 71;

  private StoreOperationCodec() {}

  static Bytes encode(StoreOperation step) {
    WireWriter writer = new WireWriter(32).octet(VERSION);
    write(step, writer);
    return writer.toBytes();
  }

  private static void write(StoreOperation step, WireWriter writer) {
    switch (step) {
      case Command command -> write(command, writer);
      case Query query -> write(query, writer);
    }
  }

  private static void write(Command command, WireWriter writer) {
    switch (command) {
      case Command.Put(String register, Datum value) -> write(PUT, register, value, writer);
      case Command.Append(String register, Datum.Text suffix) ->
          writer.octet(APPEND).text(register).bytes(suffix.utf8());
      case Command.Delete(String register) -> writer.octet(DELETE).text(register);
      case Command.CompareAndSet(String register, Datum expected, Datum replacement) -> {
        write(COMPARE_AND_SET, register, expected, writer);
        replacement.write(writer);
      }
      case Command.AppendItem(String list, Datum item) -> write(APPEND_ITEM, list, item, writer);
      case Command.Add(String counter, long delta) -> writer.octet(ADD).text(counter).signed(delta);
      case Command.Insert(String set, Datum element) -> write(INSERT, set, element, writer);
      case Command.Enqueue(String queue, Datum element) -> write(ENQUEUE, queue, element, writer);
      case Command.Dequeue(String queue) -> writer.octet(DEQUEUE).text(queue);
      case Command.Acquire(String lock, String owner) ->
          writer.octet(ACQUIRE).text(lock).text(owner);
      case Command.Release(String lock, String owner) ->
          writer.octet(RELEASE).text(lock).text(owner);
      case Command.All(List<StoreOperation> steps) -> {
        writer.octet(ALL_STEPS).number(steps.size());
        steps.forEach(step -> write(step, writer));
      }
    }
  }

  private static void write(Query query, WireWriter writer) {
    switch (query) {
      case Query.Get(String register) -> writer.octet(GET).text(register);
      case Query.ReadList(String list) -> writer.octet(READ_LIST).text(list);
      case Query.ItemAt(String list, long index) -> writer.octet(ITEM_AT).text(list).signed(index);
      case Query.ReadCounter(String counter) -> writer.octet(TOTAL).text(counter);
      case Query.Elements(String set) -> writer.octet(ELEMENTS).text(set);
      case Query.All(List<Query> queries) -> {
        writer.octet(ALL_QUERIES).number(queries.size());
        queries.forEach(part -> write(part, writer));
      }
    }
  }

  private static void write(int kind, String name, Datum datum, WireWriter writer) {
    writer.octet(kind).text(name);
    datum.write(writer);
  }

  static StoreOperation decode(Bytes bytes) throws WireFormatException {
    WireReader reader = new WireReader(bytes);
    if (reader.octet() != VERSION) {
      throw reader.malformedAt(0, "expected step format version " + VERSION);
    }
    StoreOperation step = read(reader);
    reader.end();
    return step;
  }

  private static StoreOperation read(WireReader reader) throws WireFormatException {
    int position = reader.position();
    int kind = reader.octet();
    return switch (kind) {
      case ALL_STEPS -> new Command.All(reader.list(StoreOperationCodec::readPart));
      case ALL_QUERIES -> new Query.All(reader.list(StoreOperationCodec::readQuery));
      default -> read(kind, position, reader);
    };
  }

  private static StoreOperation readPart(WireReader reader) throws WireFormatException {
    int position = reader.position();
    return read(reader.octet(), position, reader);
  }

  private static Query readQuery(WireReader reader) throws WireFormatException {
    int position = reader.position();
    if (readPart(reader) instanceof Query query) {
      return query;
    }
    throw reader.malformedAt(position, "expected a query, not a command");
  }

  /// Reads an operation that is not compound.
  private static StoreOperation read(int kind, int position, WireReader reader)
      throws WireFormatException {
    return switch (kind) {
      case PUT -> new Command.Put(reader.text(), Datum.read(reader));
      case APPEND -> new Command.Append(reader.text(), new Datum.Text(reader.bytes()));
      case DELETE -> new Command.Delete(reader.text());
      case COMPARE_AND_SET ->
          new Command.CompareAndSet(reader.text(), Datum.read(reader), Datum.read(reader));
      case APPEND_ITEM -> new Command.AppendItem(reader.text(), Datum.read(reader));
      case ADD -> new Command.Add(reader.text(), reader.signed());
      case INSERT -> new Command.Insert(reader.text(), Datum.read(reader));
      case ENQUEUE -> new Command.Enqueue(reader.text(), Datum.read(reader));
      case DEQUEUE -> new Command.Dequeue(reader.text());
      case ACQUIRE -> new Command.Acquire(reader.text(), reader.text());
      case RELEASE -> new Command.Release(reader.text(), reader.text());
      case GET -> new Query.Get(reader.text());
      case READ_LIST -> new Query.ReadList(reader.text());
      case ITEM_AT -> new Query.ItemAt(reader.text(), reader.signed());
      case TOTAL -> new Query.ReadCounter(reader.text());
      case ELEMENTS -> new Query.Elements(reader.text());
      default -> throw reader.malformedAt(position, "unknown step type");
    };
  }
}
