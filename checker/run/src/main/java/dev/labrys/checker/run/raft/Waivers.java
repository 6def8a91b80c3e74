package dev.labrys.checker.run.raft;

import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.node.ViolationException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The invariants that a system has declared not to apply to its design.
public record Waivers(Set<Invariant> invariants) {
  public static final Waivers NONE = new Waivers(Set.of());

  /// The rules that a correct design may replace. The checks of the other invariants don't rely on
  /// them.
  public static final List<Invariant> OPTIONAL =
      List.of(
          Invariant.COMMITMENT,
          Invariant.OWN_TERM_COMMITMENT,
          Invariant.CONFIRMED_COMMITMENT,
          Invariant.MONOTONE_COMMIT_INDEX,
          Invariant.VOTE_GRANTING,
          Invariant.LOG_DURABILITY,
          Invariant.LINEARIZABLE_READS,
          Invariant.READ_QUORUM,
          Invariant.CURRENT_VOTERS,
          Invariant.MEMBERSHIP_OVERLAP);

  /// Parses names such as `own-term-commitment`.
  ///
  /// @throws IllegalArgumentException if a name does not denote an optional invariant
  public static Waivers parse(List<String> names) {
    List<String> known =
        OPTIONAL.stream()
            .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .toList();
    Set<Invariant> invariants = EnumSet.noneOf(Invariant.class);
    for (String name : names) {
      if (!known.contains(name)) {
        throw new IllegalArgumentException(
            "'%.40s' can't be waived; expected one of %s"
                .formatted(name, String.join(", ", known)));
      }
      invariants.add(OPTIONAL.get(known.indexOf(name)));
    }
    return new Waivers(invariants);
  }

  /// Returns the waivers that are recorded for a run.
  public static Waivers of(RunEvents events) {
    return parse(
        events.entries(Entry.InvariantWaived.class).stream()
            .map(Entry.InvariantWaived::name)
            .toList());
  }

  /// Returns a sentence about each waived invariant, for reports.
  public List<String> describe() {
    return invariants.stream()
        .map(each ->
            each.title() + " was not checked: the system file declares that it does not apply")
        .toList();
  }

  /// Throws a violation, unless its invariant is waived.
  void raise(ViolationException violation) {
    if (Invariant.titled(violation.property()).filter(invariants::contains).isEmpty()) {
      throw violation;
    }
  }
}
