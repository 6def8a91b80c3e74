package dev.labrys.cluster.host;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/// A place where commands run: this machine, an SSH host, a container or a pod.
///
/// Faults are written once against this interface, as [Script]s. Implementations are thread-safe.
public interface Host extends Closeable {
  /// The operations on files.
  Script FILES = Script.of(Host.class, "files.sh");

  /// Returns the name by which messages refer to this host.
  String name();

  /// Returns whether this is the machine on which Labrys runs.
  default boolean isLocal() {
    return false;
  }

  /// Starts a command. The caller must end it.
  Process start(List<String> command) throws IOException;

  /// Returns `command` as one that runs as root, as far as this host has a way to become root.
  default List<String> asRoot(List<String> command) {
    return command;
  }

  /// Returns a command that is ready to run. Its failure names this host.
  default ExternalCommand command(List<String> words) {
    return new ExternalCommand("the command on " + name(), () -> start(words));
  }

  /// Runs a command with the default timeout, and returns its output.
  default String run(List<String> command) throws IOException {
    return command(command).output();
  }

  /// Writes a text file, and creates its folder.
  default void write(Path file, String text) throws IOException {
    command(FILES.command("write", file)).input(text).output();
  }

  /// Copies local files and folders to the same paths below `root`.
  ///
  /// @param excluded a folder that is left out
  default void copy(Collection<Path> paths, Path excluded, Path root) throws IOException {
    command(FILES.command("extract", root))
        .input(out -> TarFiles.write(paths, excluded, out))
        .timeout(Duration.ofMinutes(10))
        .interruptible()
        .output();
  }

  /// Closes the connection to this host, if there is one.
  @Override
  default void close() throws IOException {}
}
