package dev.labrys.experiment.story;

import dev.labrys.nemesis.Fault;
import dev.labrys.record.FaultEffect;
import dev.labrys.record.RecordedFault;
import dev.labrys.report.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Describes the injection and healing of faults.
final class FaultSentences {

  private static final Pattern VERB = Pattern.compile("%s (\\w+)");

  /// The plural forms of the verbs that follow `%s`.
  private static final Map<String, String> PLURALS =
      Map.of(
          "is",
          "are",
          "restarts",
          "restart",
          "resumes",
          "resume",
          "loses",
          "lose",
          "rejoins",
          "rejoin");

  private final int size;
  private final List<Sentence> sentences = new ArrayList<>();

  record Sentence(RecordedFault fault, boolean isHealing, long nanos, String text) {}

  private FaultSentences(int size) {
    this.size = size;
  }

  /// Describes all faults except triggered crashes, which happen later than their injection.
  ///
  /// @param size the number of nodes
  static List<Sentence> of(List<RecordedFault> faults, int size) {
    FaultSentences all = new FaultSentences(size);
    faults.stream().filter(fault -> !isTriggered(fault)).forEach(all::add);
    all.sentences.removeIf(sentence -> sentence.isHealing() && staysDown(sentence, faults));
    return all.sentences;
  }

  /// Returns whether another fault keeps the nodes from restarting when one is healed.
  private static boolean staysDown(Sentence healing, List<RecordedFault> faults) {
    return stopsProcess(healing.fault())
        && faults.stream()
            .filter(other -> other.has(FaultEffect.STOPS_PROCESS) && !other.isMissed())
            .anyMatch(other ->
                other.startNanos() <= healing.nanos()
                    && healing.nanos() < other.healingNanos()
                    && other.fault().nodes().containsAll(healing.fault().fault().nodes()));
  }

  /// Returns whether a crash and a restart tell all that a fault does, unlike one that changes
  /// files.
  static boolean stopsProcess(RecordedFault recorded) {
    boolean changesFiles = recorded.has(FaultEffect.DAMAGES_DATA, FaultEffect.LOSES_DURABLE_DATA);
    return isTriggered(recorded) || (recorded.has(FaultEffect.STOPS_PROCESS) && !changesFiles);
  }

  private static boolean isTriggered(RecordedFault fault) {
    return fault.has(FaultEffect.MAY_RESTART_PROCESS);
  }

  /// Describes the crash of a node by the fault that caused it, without a final period.
  static String crash(List<RecordedFault> faults, String node, long nanos) {
    boolean losesPower =
        faults.stream()
            .filter(fault ->
                fault.targets(node) && fault.startNanos() <= nanos && nanos <= fault.healedNanos())
            .anyMatch(fault -> fault.has(FaultEffect.LOSES_UNSYNCED_DATA));
    List<String> others =
        faults.stream()
            .filter(fault ->
                fault.has(FaultEffect.STOPS_PROCESS)
                    && fault.targets(node)
                    && fault.startNanos() == nanos)
            .flatMap(fault -> fault.fault().nodes().stream())
            .filter(name -> !name.equals(node))
            .distinct()
            .toList();
    return node
        + (losesPower ? " loses power" : " is killed")
        + (others.isEmpty() ? "" : " together with " + String.join(", ", others));
  }

  private void add(RecordedFault recorded) {
    // A skipped fault may still have had an effect if its injection had started.
    if (recorded.isMissed() && recorded.healingNanos() == RunReport.NEVER) {
      return;
    }
    Fault fault = Fault.parse(recorded.fault().text());
    Fault.Phrases phrases = fault.phrases(recorded.activeNanos() != RunReport.NEVER);
    long startNanos =
        recorded.activeNanos() == RunReport.NEVER ? recorded.startNanos() : recorded.activeNanos();
    sentences.add(new Sentence(recorded, false, startNanos, sentence(phrases.injected(), fault)));
    if (recorded.healingNanos() != RunReport.NEVER && !fault.isEvent()) {
      // Healing may have been requested while a slow injection was still in progress.
      long nanos = recorded.healingNanos() < startNanos ? startNanos + 1 : recorded.healingNanos();
      sentences.add(new Sentence(recorded, true, nanos, sentence(phrases.healed(), fault)));
    }
  }

  private String formatPhrase(String phrase, Fault fault) {
    if (!phrase.contains("%s")) {
      return phrase;
    }
    List<String> nodes = fault.nodes().stream().map(Object::toString).toList();
    String targets =
        nodes.size() > 1 && nodes.size() == size ? "all nodes" : String.join(" and ", nodes);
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
