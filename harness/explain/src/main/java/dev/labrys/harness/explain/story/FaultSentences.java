package dev.labrys.harness.explain.story;

import dev.labrys.history.record.RecordedFault;
import dev.labrys.nemesis.fault.Fault;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Describes the injection and healing of faults.
///
/// @param size the number of nodes
public record FaultSentences(int size) {
  private static final Pattern VERB = Pattern.compile("^%s (\\w+)");

  /// The plural forms of the verbs that follow `%s`.
  private static final Map<String, String> PLURALS =
      Map.of("is", "are", "restarts", "restart", "resumes", "resume", "loses", "lose");

  private static final Fault.Phrases JOINING =
      new Fault.Phrases("%s is not in the cluster yet", "the harness begins to add %s");

  /// Returns a few words for the period of a fault.
  public String label(RecordedFault recorded) {
    Fault fault = Fault.of(recorded);
    return fault.nodes().isEmpty()
        ? fault.kind().toString()
        : formatPhrase(phrases(recorded, fault).injected(), fault);
  }

  String describe(Fact.FaultChange change) {
    Fault.Phrases phrases =
        switch (change.effect()) {
          case USUAL -> phrases(change.recorded(), change.fault());
          case JOINING -> JOINING;
          case STAGGERED ->
              named(
                  change.fault(),
                  "reaches the last node, %s after it began"
                      .formatted(
                          FactWording.time(
                              change.recorded().activeNanos() - change.recorded().startNanos())),
                  "ends");
          case MASKED ->
              named(
                  change.fault(),
                  "begins, while another overlaps it",
                  "ends, while another overlaps it");
          case NONE -> named(change.fault(), "begins, but changes no file", "ends");
        };
    String text =
        sentence(change.isHealing() ? phrases.healed() : phrases.injected(), change.fault());
    RecordedFault fault = change.recorded();
    if (change.isHealing()
        && Faults.onlyStopsProcess(fault)
        && fault.healedNanos() != RecordedFault.NEVER
        && fault.healedNanos() - change.nanos() > Faults.MAX_INJECTION_NANOS) {
      text += " That takes %s.".formatted(FactWording.time(fault.healedNanos() - change.nanos()));
    }
    return change.isHealing() || change.endNanos().isEmpty()
        ? text
        : "%s That lasts for %s."
            .formatted(text, FactWording.time(change.endNanos().getAsLong() - change.nanos()));
  }

  private static Fault.Phrases phrases(RecordedFault recorded, Fault fault) {
    return fault.phrases(recorded.activeNanos() != RecordedFault.NEVER);
  }

  /// Returns phrases that name a fault without claiming an effect.
  private static Fault.Phrases named(Fault fault, String begins, String ends) {
    String name = "the fault '" + fault.kind() + "' on %s ";
    return new Fault.Phrases(name + begins, name + ends);
  }

  private String formatPhrase(String phrase, Fault fault) {
    if (!phrase.contains("%s")) {
      return phrase;
    }
    List<String> nodes = fault.nodes().stream().map(Object::toString).toList();
    String targets =
        nodes.size() > 1 && nodes.size() == size
            ? "all nodes"
            : String.join(nodes.size() == 2 ? " and " : ", ", nodes);
    return nodes.size() == 1
        ? phrase.replace("%s", targets)
        : VERB.matcher(phrase)
            .replaceFirst(verb -> "%s " + PLURALS.getOrDefault(verb.group(1), verb.group(1)))
            .replace("%s", targets);
  }

  private String sentence(String phrase, Fault fault) {
    String text = formatPhrase(phrase, fault);
    boolean startsWithName = phrase.startsWith("%s") && fault.nodes().size() < Math.max(2, size);
    return (startsWithName ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1))
        + ".";
  }
}
