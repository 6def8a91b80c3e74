package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/// The lists, sets or queues of a store, in the order in which they became non-empty.
///
/// @param <C> the type of the collections
final class NamedCollections<C extends Collection<Datum>> {

  private final Supplier<C> factory;
  private final C empty;
  private final Map<String, C> byName = new LinkedHashMap<>();

  NamedCollections(Supplier<C> factory) {
    this.factory = factory;
    this.empty = factory.get();
  }

  /// Returns the collection named `name`, which must not be modified.
  C named(String name) {
    return byName.getOrDefault(name, empty);
  }

  /// Adds an element, and returns whether that changed the collection.
  boolean add(String name, Datum element) {
    return byName.computeIfAbsent(name, _ -> factory.get()).add(element.compact());
  }

  /// Discards the collection named `name` if it is empty. This must be called after each removal
  /// from it.
  void removed(String name) {
    if (named(name).isEmpty()) {
      byName.remove(name);
    }
  }

  void write(WireWriter writer) {
    writer.number(byName.size());
    byName.forEach((name, elements) -> {
      writer.text(name).number(elements.size());
      elements.forEach(element -> element.write(writer));
    });
  }

  void read(WireReader reader) throws WireFormatException {
    for (int remaining = reader.count(); remaining > 0; remaining--) {
      String name = reader.text();
      reader.list(Datum::read).forEach(element -> add(name, element));
    }
  }
}
