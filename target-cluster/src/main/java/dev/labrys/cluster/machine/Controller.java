package dev.labrys.cluster.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A Linux cgroup controller, which measures and limits one resource.
///
/// Cgroups v1 and v2 may be mounted at the same time, each with its own controllers.
///
/// @param root the folder that contains a folder for each group
record Controller(Kind kind, Version version, Path root) {
  private static final Path MOUNTS = Path.of("/proc/self/mounts");
  private static final String ENABLED = "cgroup.subtree_control";

  /// The limited resource.
  enum Kind {
    CPU,
    MEMORY;

    private String kernelName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The cgroup version, which determines the file names.
  enum Version {
    V1,
    V2
  }

  /// Returns the controller of the given kind.
  ///
  /// @throws IOException if it is not mounted or not enabled
  static Controller find(Kind kind) throws IOException {
    return find(kind, Files.readAllLines(MOUNTS));
  }

  static Controller find(Kind kind, List<String> mounts) throws IOException {
    Optional<Controller> disabled = Optional.empty();
    for (String line : mounts) {
      List<String> fields = List.of(line.split(" ", -1));
      if (fields.size() < 4) {
        continue;
      }
      Path root = Path.of(fields.get(1));
      List<String> options = Arrays.asList(fields.get(3).split(",", -1));
      if (fields.get(2).equals("cgroup") && options.contains(kind.kernelName())) {
        return new Controller(kind, Version.V1, root);
      }
      if (fields.get(2).equals("cgroup2") && has(root.resolve("cgroup.controllers"), kind)) {
        Controller found = new Controller(kind, Version.V2, root);
        if (has(root.resolve(ENABLED), kind)) {
          return found;
        }
        disabled = Optional.of(found);
      }
    }
    throw new IOException(
        disabled
            .map(found ->
                "the %s controller is not enabled: as root, write +%s to %s"
                    .formatted(kind.kernelName(), kind.kernelName(), found.root.resolve(ENABLED)))
            .orElse("the %s cgroup controller is not mounted".formatted(kind.kernelName())));
  }

  private static boolean has(Path file, Kind kind) throws IOException {
    return Files.exists(file)
        && Arrays.asList(Files.readString(file).strip().split(" ", -1)).contains(kind.kernelName());
  }

  /// Returns all controllers of this machine.
  static List<Controller> all() {
    List<Controller> all = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      try {
        all.add(find(kind));
      } catch (IOException e) {
        // An unavailable controller has no groups.
      }
    }
    return all;
  }
}
