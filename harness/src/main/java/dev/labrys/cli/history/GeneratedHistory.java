package dev.labrys.cli.history;

import dev.labrys.history.Event;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.io.HistoryFormat;
import dev.labrys.history.io.HistoryWriter;
import dev.labrys.synthetic.Adversary;
import dev.labrys.synthetic.CorruptedHistory;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import dev.labrys.synthetic.Recipe;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/// A generated history with its description.
///
/// @param kind the type of the simulated object
/// @param description how the history was generated
/// @param verdict the correct verdict, with the reason
/// @param origin the same information in machine-readable form
/// @param events the history itself, which can be read once
record GeneratedHistory(
    ObjectKind kind,
    String description,
    String verdict,
    Value.MapOf origin,
    Iterator<Event> events) {

  /// Simulates a valid history of any length; it is generated while it is written.
  static GeneratedHistory of(Recipe recipe) {
    return new GeneratedHistory(
        recipe.kind(),
        describe(recipe),
        "valid by construction",
        origin("valid", recipe.kind(), recipe.seed()),
        recipe.events());
  }

  /// Simulates a history and inserts an anomaly that makes it invalid.
  static GeneratedHistory of(Recipe recipe, Corruption corruption) {
    CorruptedHistory corrupted =
        corruption.apply(recipe.kind(), recipe.make().history(), recipe.seed());
    return new GeneratedHistory(
        recipe.kind(),
        describe(recipe),
        "invalid by construction (%s): %s".formatted(corruption.label(), corrupted.change()),
        origin(
            "invalid",
            recipe.kind(),
            recipe.seed(),
            "corruption",
            Value.of(corruption.label()),
            "change",
            Value.of(corrupted.change())),
        corrupted.history().journal().iterator());
  }

  /// Generates a history that is expensive to check.
  static GeneratedHistory of(Adversary adversary, int size, Seed seed) {
    String verdict = adversary.isLinearizable() ? "valid" : "invalid";
    return new GeneratedHistory(
        adversary.kind(),
        "%s, adversary %s of size %d, seed %d"
            .formatted(adversary.kind().label(), adversary.label(), size, seed.number()),
        verdict + " by construction",
        origin(
            verdict,
            adversary.kind(),
            seed,
            "adversary",
            Value.of(adversary.label()),
            "size",
            Value.of(size)),
        adversary.make(size, seed).journal().iterator());
  }

  private static String describe(Recipe recipe) {
    return String.format(
        Locale.ROOT,
        "%s, %,d operations, %s, %s, seed %d",
        recipe.kind().label(),
        recipe.operations(),
        plural(recipe.clients(), "client"),
        plural(recipe.keys(), "key"),
        recipe.seed().number());
  }

  private static String plural(int number, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
  }

  private static Value.MapOf origin(String verdict, ObjectKind kind, Seed seed, Object... details) {
    Map<Value, Value> origin = new LinkedHashMap<>();
    origin.put(Value.of("verdict"), Value.of(verdict));
    origin.put(Value.of("kind"), Value.of(kind.label()));
    origin.put(Value.of("seed"), Value.of(seed.number()));
    for (int i = 0; i < details.length; i += 2) {
      origin.put(Value.of((String) details[i]), (Value) details[i + 1]);
    }
    return new Value.MapOf(origin);
  }

  /// Returns a summary in two lines.
  String summary() {
    return "%s%n%s%n".formatted(description, verdict);
  }

  /// Writes all events, preceded by notes on their origin. Formats of other tools get no notes
  /// because those tools don't expect them.
  void writeTo(HistoryWriter writer, HistoryFormat format) throws IOException {
    switch (format) {
      case JSONL, EDN -> {
        writer.write(LabrysNotes.model(kind.model()));
        writer.write(LabrysNotes.origin(origin));
      }
      case ETCD_LOG, KV_LOG -> {}
    }
    while (events.hasNext()) {
      writer.write(events.next());
    }
  }
}
