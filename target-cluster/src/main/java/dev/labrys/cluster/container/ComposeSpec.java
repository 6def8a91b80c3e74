package dev.labrys.cluster.container;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.existing.CredentialFields;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The field `compose` of a system file, which `docs/reference/deployments.md` describes.
///
/// @param files the Compose files; later ones override earlier ones
/// @param omitted the services that are not started
/// @param awaited the services that must have exited successfully before clients start
/// @param mounts what replaces a writable host directory, by its path in the container
public record ComposeSpec(
    List<Path> files,
    SortedMap<NodeId, Service> nodes,
    List<String> omitted,
    List<String> awaited,
    Map<String, Content> mounts,
    Credentials credentials) {
  public static final Set<String> FIELDS =
      Set.of(
          "file",
          "nodes",
          "omit",
          "wait-for",
          "mounts",
          "tls",
          "user",
          "password-file",
          "password-env");

  private static final Pattern SERVICES = Pattern.compile("(?m)^(services|include):");

  /// A service that is a node.
  ///
  /// @param clientPort the port on which it serves clients, inside its container
  public record Service(String service, int clientPort) {}

  /// What the replacement of a host directory contains at first.
  public enum Content {
    EMPTY,
    COPY
  }

  /// Parses the field, without reading the Compose files.
  ///
  /// @param systemFile the base of relative paths
  public static ComposeSpec parse(Yaml yaml, Path systemFile) {
    YamlFields fields = YamlFields.of(CredentialFields.requireNoPassword(yaml), FIELDS);
    List<String> files =
        fields.required("file") instanceof Yaml.Sequence(int _, List<Yaml> items)
                && !items.isEmpty()
            ? fields.items("file", YamlFields::text)
            : List.of(YamlFields.text(fields.required("file")));
    return new ComposeSpec(
        files.stream().map(file -> systemFile.resolveSibling(file).normalize()).toList(),
        nodes(fields.required("nodes")),
        fields.items("omit", YamlFields::text),
        fields.items("wait-for", YamlFields::text),
        fields.map("mounts", ComposeSpec::content),
        CredentialFields.parse(systemFile, fields, List.of()));
  }

  private static SortedMap<NodeId, Service> nodes(Yaml yaml) {
    if (!(yaml instanceof Yaml.Mapping(int _, Map<String, Yaml> ports)) || ports.isEmpty()) {
      throw yaml.error("expected services with their client ports, such as {db1: 7000, db2: 7000}");
    }
    SortedMap<NodeId, Service> nodes = new TreeMap<>();
    ports.forEach((service, port) -> {
      NodeId id = new NodeId(service.toLowerCase(Locale.ROOT).replaceAll("[_.]", "-"));
      if (nodes.put(id, new Service(service, YamlFields.integer(port, 1, 65_535))) != null) {
        throw port.error("two nodes would be named " + id);
      }
    });
    return Collections.unmodifiableSortedMap(nodes);
  }

  private static Content content(Yaml yaml) {
    return switch (YamlFields.text(yaml)) {
      case "empty" -> Content.EMPTY;
      case "copy" -> Content.COPY;
      default -> throw yaml.error("expected 'empty' or 'copy'");
    };
  }

  /// Explains what to write if `text` is a Compose file, which was given instead of a system file.
  /// It is not parsed, because Compose accepts more YAML than Labrys does.
  public static void rejectComposeFile(Path file, String text) {
    if (SERVICES.matcher(text).find()) {
      throw new InvalidInputException(
          """
          %1$s is a Compose file. Leave it as it is, and run a file like this, saved beside it as labrys.yaml:

            extends: SYSTEM  # the client: a name from 'labrys systems'
            compose:
              file: %1$s
              nodes: {SERVICE1: PORT, SERVICE2: PORT, SERVICE3: PORT}  # client ports inside the containers

          For another server, replace 'extends' with 'name', 'election-timeout' and 'gateway'.\
          """
              .formatted(file.getFileName()));
    }
  }

  List<String> nodeServices() {
    return nodes.values().stream().map(Service::service).toList();
  }
}
