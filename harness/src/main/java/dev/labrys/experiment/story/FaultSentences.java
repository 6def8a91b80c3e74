package dev.labrys.experiment.story;

import dev.labrys.cluster.NodeId;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.report.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes the injection and healing of faults.
final class FaultSentences {

  /// The phrases that describe injecting and healing each kind of fault; `%s` is the placeholder
  /// for its targets.
  private static final Map<FaultKind, List<String>> PHRASES =
      Map.ofEntries(
          phrases(FaultKind.KILL, "%s is killed", "%s restarts"),
          phrases(FaultKind.STOP, "%s is stopped", "%s restarts"),
          phrases(FaultKind.PAUSE, "%s is paused", "%s resumes"),
          phrases(FaultKind.POWER_LOSS, "%s loses power", "%s restarts"),
          phrases(FaultKind.STALL_TIMERS, "the timers of %s stop", "the timers of %s resume"),
          phrases(FaultKind.DISK_STALL, "disk syncs on %s hang", "disk syncs on %s resume"),
          phrases(
              FaultKind.DISK_SLOW,
              "disk syncs on %s slow down",
              "disk syncs on %s return to normal"),
          phrases(
              FaultKind.CUT_CLIENTS, "clients are cut off from %s", "clients can reach %s again"),
          phrases(
              FaultKind.DELAY_CLIENTS,
              "requests to %s are delayed and reordered",
              "requests to %s are no longer delayed"),
          phrases(FaultKind.TRANSFER, "the leader is asked to transfer leadership to %s", ""),
          phrases(FaultKind.SNAPSHOT, "%s is asked to take a snapshot", ""),
          phrases(FaultKind.REMOVE, "%s is removed from the cluster", "%s rejoins"));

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
    faults.stream().filter(fault -> fault.kind() != FaultKind.CRASH).forEach(all::add);
    all.sentences.removeIf(sentence -> sentence.isHealing() && staysDown(sentence, faults));
    return all.sentences;
  }

  /// Returns whether another fault keeps the nodes from restarting when one is healed.
  private static boolean staysDown(Sentence healing, List<RecordedFault> faults) {
    return stopsProcess(healing.fault())
        && faults.stream()
            .filter(other ->
                stopsProcess(other) && other.kind() != FaultKind.CRASH && !other.isMissed())
            .anyMatch(other ->
                other.startNanos() <= healing.nanos()
                    && healing.nanos() < other.healingNanos()
                    && other.fault().nodes().containsAll(healing.fault().fault().nodes()));
  }

  static boolean stopsProcess(RecordedFault fault) {
    return fault.kind() == FaultKind.CRASH
        || (fault.kind().haltsProcess() && fault.kind() != FaultKind.PAUSE);
  }

  /// Describes the crash of a node by the fault that caused it, without a final period.
  static String crash(List<RecordedFault> faults, String node, long nanos) {
    boolean losesPower =
        faults.stream()
            .filter(fault ->
                fault.targets(node) && fault.startNanos() <= nanos && nanos <= fault.healedNanos())
            .anyMatch(fault ->
                fault.kind() == FaultKind.POWER_LOSS
                    || (fault.kind() == FaultKind.CRASH
                        && fault.fault().optionText("how").equals("power-loss")));
    List<String> others =
        faults.stream()
            .filter(fault ->
                stopsProcess(fault)
                    && fault.kind() != FaultKind.CRASH
                    && fault.targets(node)
                    && fault.startNanos() == nanos)
            .flatMap(fault -> fault.fault().nodes().stream())
            .map(NodeId::name)
            .filter(name -> !name.equals(node))
            .distinct()
            .toList();
    return node
        + (losesPower ? " loses power" : " is killed")
        + (others.isEmpty() ? "" : " together with " + String.join(", ", others));
  }

  private static Map.Entry<FaultKind, List<String>> phrases(
      FaultKind kind, String injectPhrase, String healPhrase) {
    return Map.entry(kind, List.of(injectPhrase, healPhrase));
  }

  private void add(RecordedFault recorded) {
    // A skipped fault may still have had an effect if its injection had started.
    if (recorded.outcome() == RunReport.FaultOutcome.MISSED
        && recorded.healingNanos() == RunReport.NEVER) {
      return;
    }
    Fault fault = recorded.fault();
    List<String> phrases =
        PHRASES.getOrDefault(fault.kind(), List.of(fault.toString(), fault + " is healed"));
    if (fault.kind() == FaultKind.ISOLATE) {
      phrases =
          switch (fault.optionText("direction")) {
            case "inbound" -> List.of("links into %s go down", "links into %s come back up");
            case "outbound" -> List.of("links from %s go down", "links from %s come back up");
            default -> List.of("%s is cut off from the others", "%s is connected again");
          };
    } else if (fault.kind() == FaultKind.REMOVE && recorded.activeNanos() == RunReport.NEVER) {
      phrases =
          List.of(
              "the harness requests the removal of %s", "the harness cancels the removal of %s");
    } else if (fault.kind() == FaultKind.SPLIT || fault.kind() == FaultKind.CUT) {
      phrases = List.of("the network is partitioned (" + fault + ")", "the partition is healed");
    } else if (fault.kind() == FaultKind.UNRELIABLE) {
      phrases = unreliablePhrases(fault);
    } else if (fault.kind() == FaultKind.LATENCY && fault.options().containsKey("links")) {
      String link = "the link " + fault.optionText("links");
      phrases =
          List.of(
              link + " is delayed by " + fault.optionText("delay"), link + " is no longer delayed");
    } else if (fault.kind() == FaultKind.LATENCY) {
      String messages = messages(fault);
      phrases =
          List.of(
              messages + " are delayed by " + fault.optionText("delay"),
              messages + " are no longer delayed");
    }
    long startNanos =
        recorded.activeNanos() == RunReport.NEVER ? recorded.startNanos() : recorded.activeNanos();
    sentences.add(new Sentence(recorded, false, startNanos, sentence(phrases.getFirst(), fault)));
    if (recorded.healingNanos() != RunReport.NEVER && !fault.isEvent()) {
      // Healing may have been requested while a slow injection was still in progress.
      long nanos = recorded.healingNanos() < startNanos ? startNanos + 1 : recorded.healingNanos();
      sentences.add(new Sentence(recorded, true, nanos, sentence(phrases.getLast(), fault)));
    }
  }

  private static String messages(Fault fault) {
    if (fault.options().containsKey("links")) {
      return "messages on " + fault.optionText("links");
    }
    return switch (fault.optionText("direction")) {
      case "inbound" -> "messages to %s";
      case "outbound" -> "messages from %s";
      default -> "messages to and from %s";
    };
  }

  private static List<String> unreliablePhrases(Fault fault) {
    String messages = messages(fault);
    String effects =
        Stream.of(
                Map.entry("drop", "dropped"),
                Map.entry("duplicate", "duplicated"),
                Map.entry("reorder", "reordered"))
            .filter(effect -> !fault.optionText(effect.getKey()).equals("0%"))
            .map(Map.Entry::getValue)
            .collect(Collectors.joining(" or "));
    return List.of(
        messages
            + " take "
            + fault.optionText("delay")
            + (effects.isEmpty() ? "" : ", and some are " + effects),
        messages + " are delivered normally again");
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
