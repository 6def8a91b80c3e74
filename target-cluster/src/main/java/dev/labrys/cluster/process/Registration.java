package dev.labrys.cluster.process;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.ProcessIdentity;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Properties;

/// A registry entry: a file that records which run owns a local resource and survives a crash of
/// the runner.
///
/// @param file the entry's file
/// @param owned the resource
/// @param folder the run folder, for diagnostics
/// @param runner the process that created the resource and is responsible for removing it
record Registration(Path file, Owned owned, Path folder, ProcessIdentity runner) {
  static final String SUFFIX = ".note";

  private static final String RUNNER = "runner";
  private static final String NODE = "node";
  private static final String NETWORK = "network";
  private static final String FOLDER = "folder";

  /// A resource that must be cleaned up.
  sealed interface Owned {

    /// A node.
    record NodeProcess(NodeId node, ProcessIdentity process) implements Owned {}

    /// A group of network namespaces with their bridge.
    record Network(String id) implements Owned {}
  }

  /// Writes an entry to the folder `registry`.
  static Registration write(Path registry, Owned owned, Path folder, ProcessIdentity runner)
      throws IOException {
    Registry.create(registry);
    String name =
        switch (owned) {
          case Owned.NodeProcess(NodeId _, ProcessIdentity process) ->
              "%d-%08x".formatted(process.pid(), process.hashCode());
          case Owned.Network(String id) -> NETWORK + "-" + id;
        };
    Path file = registry.resolve(name + SUFFIX);
    Registration created = new Registration(file, owned, folder, runner);
    Path temporary = registry.resolve(name + SUFFIX + ".new");
    Files.writeString(temporary, created.text(), StandardCharsets.UTF_8);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    return created;
  }

  private String text() throws IOException {
    Properties properties = new Properties();
    properties.setProperty(FOLDER, folder.toString());
    put(properties, RUNNER, runner);
    switch (owned) {
      case Owned.NodeProcess(NodeId node, ProcessIdentity process) -> {
        properties.setProperty(NODE, node.name());
        put(properties, NODE, process);
      }
      case Owned.Network(String id) -> properties.setProperty(NETWORK, id);
    }
    StringWriter text = new StringWriter();
    properties.store(text, "Read by `labrys clean`.");
    return text.toString();
  }

  private static void put(Properties properties, String name, ProcessIdentity process) {
    properties.setProperty(name + ".place", process.place());
    properties.setProperty(name + ".pid", Long.toString(process.pid()));
    properties.setProperty(name + ".started", process.started());
  }

  /// Reads an entry; empty if the file is missing or malformed.
  static Optional<Registration> read(Path file) {
    Properties properties = new Properties();
    try (Reader text = Files.newBufferedReader(file)) {
      properties.load(text);
      return Optional.of(
          new Registration(
              file,
              owned(properties),
              Path.of(required(properties, FOLDER)),
              process(properties, RUNNER)));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Owned owned(Properties properties) {
    String network = properties.getProperty(NETWORK);
    if (network != null) {
      return new Owned.Network(network);
    }
    NodeId node = new NodeId(required(properties, NODE));
    return new Owned.NodeProcess(node, process(properties, NODE));
  }

  private static ProcessIdentity process(Properties properties, String name) {
    return new ProcessIdentity(
        required(properties, name + ".place"),
        Long.parseLong(required(properties, name + ".pid")),
        required(properties, name + ".started"));
  }

  private static String required(Properties properties, String key) {
    return Optional.ofNullable(properties.getProperty(key))
        .orElseThrow(() -> new IllegalArgumentException("missing key " + key));
  }

  void delete() throws IOException {
    Files.deleteIfExists(file);
  }
}
