package dev.labrys.harness.engine.spec;

import java.util.List;
import java.util.Set;

/// What a run inherits from the hunt that it belongs to: what shrinking may change, and which
/// findings are known.
///
/// @param drawnSettings the keys of the settings that the user has left to a hunt; all others are
///   pinned
/// @param isSizePinned whether the user has chosen the number of nodes
public record HuntContext(List<String> drawnSettings, boolean isSizePinned, KnownFindings known) {
  /// The context of a run that is not part of a hunt.
  public static final HuntContext NONE = new HuntContext(List.of(), false, KnownFindings.NONE);

  public HuntContext {
    drawnSettings = List.copyOf(drawnSettings);
  }

  /// Returns the context of a run whose whole cluster the user has chosen.
  public static HuntContext pinned(KnownFindings known) {
    return new HuntContext(List.of(), true, known);
  }

  /// Returns a copy in which the settings with these keys are pinned too.
  public HuntContext pinning(Set<String> keys) {
    return new HuntContext(
        drawnSettings.stream().filter(key -> !keys.contains(key)).toList(), isSizePinned, known);
  }

  public HuntContext with(KnownFindings other) {
    return new HuntContext(drawnSettings, isSizePinned, other);
  }
}
