package dev.labrys.nemesis.fault;

import static dev.labrys.nemesis.fault.FaultOption.DAMAGE_TYPE;
import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.FaultOption.DELAY_RANGE;
import static dev.labrys.nemesis.fault.FaultOption.DIRECTION;
import static dev.labrys.nemesis.fault.FaultOption.DROP;
import static dev.labrys.nemesis.fault.FaultOption.DUPLICATE;
import static dev.labrys.nemesis.fault.FaultOption.FILE;
import static dev.labrys.nemesis.fault.FaultOption.JITTER;
import static dev.labrys.nemesis.fault.FaultOption.REORDER;

import dev.labrys.nemesis.fault.Fault.Phrases;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The descriptions of faults that depend on their options.
final class FaultPhrases {
  private FaultPhrases() {}

  static Phrases isolation(Fault fault) {
    return switch (fault.get(DIRECTION)) {
      case INBOUND -> new Phrases("links into %s go down", "links into %s come back up");
      case OUTBOUND -> new Phrases("links from %s go down", "links from %s come back up");
      case BOTH -> new Phrases("%s is cut off from the others", "%s is connected again");
    };
  }

  static Phrases command(Fault fault) {
    String command = "the command '" + fault.get(FaultOption.NAME) + "'";
    return new Phrases(
        command + " succeeds on %s", "the harness begins to clean up after " + command + " on %s");
  }

  static Phrases partition(Fault fault) {
    return new Phrases(("the network is cut " + links(fault)).strip(), "the partition is healed");
  }

  static Phrases flapping(Fault fault) {
    return new Phrases(
        "the links %s begin to flap".formatted(links(fault)), "the links stop flapping");
  }

  static Phrases latency(Fault fault) {
    String subject = messages(fault) + " are";
    return new Phrases(
        subject
            + (fault.get(JITTER).isZero() ? " delayed by " : " delayed by about ")
            + DELAY.print(fault.get(DELAY)),
        subject + " no longer delayed");
  }

  static Phrases unreliable(Fault fault) {
    String fates =
        Stream.of(
                Map.entry(DROP, "dropped"),
                Map.entry(DUPLICATE, "duplicated"),
                Map.entry(REORDER, "reordered"))
            .filter(fate -> FaultKind.millionths(fault, fate.getKey()) > 0)
            .map(Map.Entry::getValue)
            .collect(Collectors.joining(" or "));
    String delayed =
        messages(fault)
            + " take up to "
            + DELAY.print(Duration.ofNanos(fault.get(DELAY_RANGE).maxNanos()));
    return new Phrases(
        fates.isEmpty() ? delayed : delayed + ", and some are " + fates,
        messages(fault) + " are delivered normally again");
  }

  static String messages(Fault fault) {
    if (!fault.links().isEmpty()) {
      return "messages " + links(fault);
    }
    return switch (fault.get(DIRECTION)) {
      case INBOUND -> "messages to %s";
      case OUTBOUND -> "messages from %s";
      case BOTH -> "messages to and from %s";
    };
  }

  static Phrases clock(String change) {
    return new Phrases("the clock of %s " + change, "the clock of %s is correct again");
  }

  static Phrases damage(Fault fault) {
    String damage =
        switch (fault.get(DAMAGE_TYPE)) {
          case BIT_FLIP -> "gets a flipped bit";
          case TRUNCATE -> "is truncated";
          case TORN_WRITE -> "gets a torn write";
        };
    return new Phrases(
        "%s is killed, and a " + FILE.print(fault.get(FILE)) + " file there " + damage,
        "%s restarts");
  }

  /// Groups the links of a fault by their first node: `between n1 and n2, n3; from n4 to n1`.
  private static String links(Fault fault) {
    return fault.links().stream()
        .collect(
            Collectors.groupingBy(
                link ->
                    (link.isMutual() ? "between %s and " : "from %s to ").formatted(link.from()),
                LinkedHashMap::new,
                Collectors.mapping(link -> link.to().name(), Collectors.joining(", "))))
        .entrySet()
        .stream()
        .map(group -> group.getKey() + group.getValue())
        .collect(Collectors.joining("; "));
  }
}
