package dev.labrys.cluster;

/// The Java client of a system file with `driver: built-in`, which also launches and administers
/// the nodes. It has no state, and receives valid values for all settings that are set or have a
/// default.
public interface ProgramFactory {
  /// Returns the program that nodes run. Does not start it.
  ///
  /// @throws SystemMissingException if the system is not installed
  Program program(SystemSettings settings);

  /// Returns the container image.
  ///
  /// @throws SystemMissingException if the settings name no image and none can be built
  ImageRecipe image(SystemSettings settings);

  /// Returns the settings that take effect, if one can imply another.
  ///
  /// @throws dev.labrys.cluster.config.InvalidInputException if they conflict
  default Settings resolve(Settings settings) {
    return settings;
  }
}
