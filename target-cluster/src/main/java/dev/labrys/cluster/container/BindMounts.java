package dev.labrys.cluster.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The host paths that the services of a Compose project mount. Those that a container could change
/// are replaced by a mirror, which preserves their sharing and nesting.
final class BindMounts {
  private static final Path ROOT = Path.of("/");

  /// The directory of the host's sockets. A read-only mount does not prevent connections to a
  /// socket, such as the engine's.
  private static final Path SOCKETS = Path.of("/run");

  private final List<Bind> binds = new ArrayList<>();
  private final Map<String, ComposeSpec.Content> contents;

  /// @param source the host path of the mount, without symbolic links
  private record Bind(String service, ObjectNode json, Path source) {
    String target() {
      return json.path("target").asString();
    }
  }

  BindMounts(Map<String, ObjectNode> services, Map<String, ComposeSpec.Content> contents)
      throws IOException {
    this.contents = contents;
    for (Map.Entry<String, ObjectNode> service : services.entrySet()) {
      for (JsonNode mount : service.getValue().path("volumes")) {
        if (mount.path("type").asString().equals("bind")) {
          Path source = Path.of(mount.path("source").asString().replace("$$", "$"));
          binds.add(
              new Bind(
                  service.getKey(),
                  (ObjectNode) mount,
                  withoutLinks(source.toAbsolutePath().normalize())));
        }
      }
    }
  }

  private static Path withoutLinks(Path path) throws IOException {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS)
        ? path.toRealPath()
        : withoutLinks(Objects.requireNonNull(path.getParent())).resolve(path.getFileName());
  }

  static boolean isReadOnly(JsonNode mount) {
    return mount.path("read_only").asBoolean();
  }

  /// Describes the mounts that can't be replaced, or only with a decision of the user.
  List<String> problems() throws IOException {
    List<String> problems = new ArrayList<>();
    for (Bind bind : binds) {
      Path source = bind.source();
      if (SOCKETS.startsWith(source)
          || (source.startsWith(SOCKETS) && Files.isDirectory(source))
          || (Files.exists(source)
              && Files.readAttributes(source, BasicFileAttributes.class).isOther())) {
        problems.add(
            "%s mounts %s, which gives it access to the host; unless it is a node, list it under 'omit'"
                .formatted(bind.service(), source));
      } else if (!isReadOnly(bind.json())
          && !contents.containsKey(bind.target())
          && !entries(source).isEmpty()) {
        problems.add(
            "%s could write to your files in %s: add 'mounts: {%s: empty}' if they are data, or 'copy' if it needs them"
                .formatted(bind.service(), source, bind.target()));
      }
    }
    contents.keySet().stream()
        .filter(target -> binds.stream().noneMatch(bind -> bind.target().equals(target)))
        .forEach(target ->
            problems.add(
                "'mounts' names %s, where no service mounts a host path".formatted(target)));
    return problems;
  }

  /// Creates the mirror in `scratch`, and makes the services mount it.
  void replace(Path scratch) throws IOException {
    // The engine would create a missing path, even for a read-only mount.
    List<Path> mirrored =
        binds.stream()
            .filter(bind -> !isReadOnly(bind.json()) || !Files.exists(bind.source()))
            .map(Bind::source)
            .toList();
    // Sorting puts a directory before its content.
    for (Bind bind : binds.stream().sorted(Comparator.comparing(Bind::source)).toList()) {
      // Relabeling for SELinux would change the original, so it needs a copy too.
      if (mirrored.stream().anyMatch(bind.source()::startsWith)
          || bind.json().path("bind").has("selinux")) {
        Path mirror = scratch.resolve(ROOT.relativize(bind.source()));
        if (!Files.exists(bind.source())) {
          Files.createDirectories(mirror);
        } else if (!Files.exists(mirror)) {
          Files.createDirectories(mirror.resolveSibling(""));
          copy(bind.source(), mirror);
        }
        bind.json().put("source", mirror.toString().replace("$", "$$"));
      }
    }
  }

  /// Copies a tree with its owners and modes, on which a server that is not root depends.
  private void copy(Path source, Path target) throws IOException {
    Files.copy(source, target, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
    if (binds.stream()
        .noneMatch(bind ->
            bind.source().equals(source)
                && contents.get(bind.target()) == ComposeSpec.Content.EMPTY)) {
      for (Path entry : entries(source)) {
        copy(entry, target.resolve(entry.getFileName()));
      }
    }
  }

  private static List<Path> entries(Path path) throws IOException {
    if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(path)) {
      return entries.toList();
    }
  }
}
