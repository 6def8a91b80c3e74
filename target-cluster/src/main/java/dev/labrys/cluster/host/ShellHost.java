package dev.labrys.cluster.host;

import java.io.IOException;
import java.util.List;

/// A host that is reached through a local process, whose output can therefore go straight to a
/// file.
public interface ShellHost extends Host {

  /// Returns the builder of the local process for a command.
  ProcessBuilder builder(List<String> command);

  @Override
  default Process start(List<String> command) throws IOException {
    return builder(command).start();
  }
}
