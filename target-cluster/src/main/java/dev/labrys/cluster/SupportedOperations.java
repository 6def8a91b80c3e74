package dev.labrys.cluster;

import java.util.List;
import java.util.Set;

/// The operations that a system offers to clients.
///
/// @param hasKeyValue whether it has get, put and compare-and-set
/// @param models the [models][Action#model] whose functions it implements itself
public record SupportedOperations(boolean hasKeyValue, List<String> models) {
  /// The name of get, put and compare-and-set in system files.
  public static final String KEY_VALUE_NAME = "key-value";

  public static final SupportedOperations KEY_VALUE = new SupportedOperations(true, List.of());

  /// The models that clients can build from get, put and compare-and-set. Emulating the others
  /// would mostly test the client.
  private static final Set<String> EMULATED =
      Set.of(
          "register", "cas-register", "kv", "counter", "append", "kv-append", "list-append", "log");

  public SupportedOperations {
    models = List.copyOf(models);
  }

  /// Returns the operations that a system file lists, or [#KEY_VALUE] if it lists none.
  public static SupportedOperations of(List<String> names) {
    return new SupportedOperations(
        names.isEmpty() || names.contains(KEY_VALUE_NAME),
        names.stream().filter(name -> !name.equals(KEY_VALUE_NAME)).toList());
  }

  /// Returns whether clients can perform the functions of a model, directly or by emulation.
  public boolean supports(String model) {
    return models.contains(model) || (hasKeyValue && EMULATED.contains(model));
  }
}
