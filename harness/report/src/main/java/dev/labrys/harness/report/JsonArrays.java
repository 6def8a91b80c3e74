package dev.labrys.harness.report;

import java.util.function.ToLongFunction;
import tools.jackson.core.JsonGenerator;

/// Writes lists as fields of a JSON object.
record JsonArrays(JsonGenerator json) {
  /// Writes one item of a list.
  interface ItemWriter<T> {
    void write(T item);
  }

  /// Writes an array of whatever `value` writes for each item.
  <T> void values(String name, Iterable<T> items, ItemWriter<T> value) {
    json.writeArrayPropertyStart(name);
    for (T item : items) {
      value.write(item);
    }
    json.writeEndArray();
  }

  /// Writes an array with one object per item, whose fields `fields` writes.
  <T> void objects(String name, Iterable<T> items, ItemWriter<T> fields) {
    json.writeArrayPropertyStart(name);
    for (T item : items) {
      json.writeStartObject();
      fields.write(item);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  <T> void numbers(String name, Iterable<T> items, ToLongFunction<T> number) {
    values(name, items, item -> json.writeNumber(number.applyAsLong(item)));
  }

  /// Writes each number as its difference from the previous one.
  <T> void deltas(String name, Iterable<T> items, ToLongFunction<T> number) {
    json.writeArrayPropertyStart(name);
    long last = 0;
    for (T item : items) {
      long next = number.applyAsLong(item);
      json.writeNumber(next - last);
      last = next;
    }
    json.writeEndArray();
  }
}
