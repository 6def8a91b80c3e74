package dev.labrys.checker;

import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.isolation.LevelFinding;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.history.OmittedHistoryField;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Which levels a history has.
///
/// @param required the level that decides the status
/// @param findings the result for each level that was examined, the weakest first
/// @param omissions what the history does not record
/// @param operations the number of operations
/// @param nanos the wall-clock time of the check
public record LevelVerdict(
    Level required,
    Map<Level, LevelFinding> findings,
    List<OmittedHistoryField> omissions,
    long operations,
    long nanos) {
  public LevelVerdict {
    findings = Collections.unmodifiableMap(new EnumMap<>(findings));
  }

  /// Returns the result for the required level.
  public LevelFinding finding() {
    return Objects.requireNonNull(findings.get(required));
  }

  public Status status() {
    return switch (finding()) {
      case LevelFinding.Holds holds -> Status.VALID;
      case LevelFinding.Violated violated -> Status.INVALID;
      case LevelFinding.Unknown unknown -> Status.UNKNOWN;
      case LevelFinding.Inapplicable inapplicable -> Status.VACUOUS;
    };
  }

  /// Returns the proof that the required level is violated.
  public Optional<Witness> witness() {
    return finding() instanceof LevelFinding.Violated(Witness witness)
        ? Optional.of(witness)
        : Optional.empty();
  }

  /// Returns the result in one sentence, without the details of a witness.
  public String reason() {
    return switch (finding()) {
      case LevelFinding.Holds holds ->
          "the level %s holds, by a verified order of the operations".formatted(required);
      case LevelFinding.Violated(Witness witness) ->
          "the level %s is violated by %s, %s"
              .formatted(required, witness.name(), witness.description());
      case LevelFinding.Unknown(String reason) -> reason;
      case LevelFinding.Inapplicable(String reason) ->
          "the level %s can't be checked, because %s".formatted(required, reason);
    };
  }

  /// Returns the distinct witnesses of all levels, that of the required one first.
  public List<Witness> witnesses() {
    return Stream.concat(Stream.of(finding()), findings.values().stream())
        .<Witness>mapMulti((finding, witnesses) -> {
          if (finding instanceof LevelFinding.Violated(Witness witness)) {
            witnesses.accept(witness);
          }
        })
        .distinct()
        .toList();
  }
}
