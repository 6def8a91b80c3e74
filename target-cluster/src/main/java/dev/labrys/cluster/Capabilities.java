package dev.labrys.cluster;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The capabilities that a deployment has on this machine, and the reasons why others are missing.
///
/// A capability that is in neither collection is missing for its default reason.
///
/// @param found the capabilities that were verified to work
/// @param denied the reason for each capability that this machine lacks
public record Capabilities(Set<Capability> found, Map<Capability, String> denied) {

  public Capabilities {
    EnumMap<Capability, String> ordered = copy(denied);
    ordered.forEach(Capabilities::requireReason);
    denied = Collections.unmodifiableMap(ordered);
    EnumSet<Capability> available = EnumSet.noneOf(Capability.class);
    available.addAll(found);
    if (ordered.keySet().stream().anyMatch(available::contains)) {
      throw new IllegalArgumentException(
          "capabilities are both found and denied: %s and %s".formatted(available, ordered));
    }
    found = Collections.unmodifiableSet(available);
  }

  private static EnumMap<Capability, String> copy(Map<Capability, String> reasons) {
    EnumMap<Capability, String> copy = new EnumMap<>(Capability.class);
    copy.putAll(reasons);
    return copy;
  }

  private static void requireReason(Capability capability, String reason) {
    if (reason.isBlank()) {
      throw new IllegalArgumentException("no reason given for denied capability " + capability);
    }
  }

  /// Returns an empty set of capabilities.
  public static Capabilities none() {
    return new Capabilities(Set.of(), Map.of());
  }

  /// Returns all capabilities that a simulation can have.
  public static Capabilities all() {
    return new Capabilities(EnumSet.complementOf(EnumSet.of(Capability.DELETE_PODS)), Map.of());
  }

  /// Returns a copy with `capability` added.
  public Capabilities with(Capability capability) {
    return with(Set.of(capability));
  }

  /// Returns a copy with `others` added.
  public Capabilities with(Set<Capability> others) {
    return probed(others, Optional.empty());
  }

  /// Merges these capabilities with `others`, which take precedence.
  public Capabilities with(Capabilities others) {
    Set<Capability> available = new HashSet<>(found);
    available.addAll(others.found);
    available.removeAll(others.denied.keySet());
    Map<Capability, String> reasons = copy(denied);
    reasons.putAll(others.denied);
    reasons.keySet().removeAll(others.found);
    return new Capabilities(available, reasons);
  }

  /// Returns a copy in which `capability` is denied for the given reason.
  public Capabilities without(Capability capability, String reason) {
    return probed(capability, Optional.of(reason));
  }

  /// Returns a copy that includes the result of probing `capability`.
  ///
  /// @param problem why the probe failed; empty if it succeeded
  public Capabilities probed(Capability capability, Optional<String> problem) {
    return probed(Set.of(capability), problem);
  }

  /// Returns a copy that includes the result of one probe for all capabilities in `group`.
  public Capabilities probed(Set<Capability> group, Optional<String> problem) {
    Map<Capability, String> reasons = new EnumMap<>(Capability.class);
    problem.ifPresent(reason -> group.forEach(capability -> reasons.put(capability, reason)));
    return with(new Capabilities(problem.isEmpty() ? group : Set.of(), reasons));
  }

  public boolean has(Capability capability) {
    return found.contains(capability);
  }

  /// Returns why `capability` is missing; empty if it is available.
  public Optional<String> unsupportedReason(Capability capability) {
    return has(capability)
        ? Optional.empty()
        : Optional.of(denied.getOrDefault(capability, capability.defaultReason()));
  }

  /// Checks that a capability is available.
  ///
  /// @throws UnsupportedOperationException if it is missing
  public void require(Capability capability) {
    Optional<String> reason = unsupportedReason(capability);
    if (reason.isPresent()) {
      throw new UnsupportedOperationException(
          "can't %s: %s".formatted(capability.meaning(), reason.get()));
    }
  }
}
