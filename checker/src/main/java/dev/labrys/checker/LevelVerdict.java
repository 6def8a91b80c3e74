package dev.labrys.checker;

import dev.labrys.checker.isolation.Finding;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.history.Omission;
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
    Map<Level, Finding> findings,
    List<Omission> omissions,
    long operations,
    long nanos) {
  public LevelVerdict {
    findings = Collections.unmodifiableMap(new EnumMap<>(findings));
  }

  /// Returns the result for the required level.
  public Finding finding() {
    return Objects.requireNonNull(findings.get(required));
  }

  public Status status() {
    return switch (finding()) {
      case Finding.Holds holds -> Status.VALID;
      case Finding.Violated violated -> Status.INVALID;
      case Finding.Unknown unknown -> Status.UNKNOWN;
      case Finding.Inapplicable inapplicable -> Status.VACUOUS;
    };
  }

  /// Returns the proof that the required level is violated.
  public Optional<Witness> witness() {
    return finding() instanceof Finding.Violated(Witness witness)
        ? Optional.of(witness)
        : Optional.empty();
  }

  /// Returns the result in one sentence, without the details of a witness.
  public String reason() {
    return switch (finding()) {
      case Finding.Holds holds ->
          "the level %s holds, by a verified order of the operations".formatted(required);
      case Finding.Violated(Witness witness) ->
          "the level %s is violated by %s, %s"
              .formatted(required, witness.name(), witness.description());
      case Finding.Unknown(String reason) -> reason;
      case Finding.Inapplicable(String reason) ->
          "the level %s can't be checked, because %s".formatted(required, reason);
    };
  }

  /// Returns the distinct witnesses of all levels, that of the required one first.
  public List<Witness> witnesses() {
    return Stream.concat(Stream.of(finding()), findings.values().stream())
        .<Witness>mapMulti((finding, witnesses) -> {
          if (finding instanceof Finding.Violated(Witness witness)) {
            witnesses.accept(witness);
          }
        })
        .distinct()
        .toList();
  }
}
