package dev.labrys.harness.systemfile;

import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import dev.labrys.harness.systemfile.access.ContextLoaderClientFactory;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// A client that runs in the JVM of Labrys, and replaces the line protocol.
sealed interface JavaClient permits JavaClient.Named, SqlFields {
  List<Template> classPath();

  /// Returns the factory of one cluster's clients.
  ///
  /// @param loader loads from the [#paths]
  /// @param values the cluster-wide placeholders
  ClientFactory factory(ClassLoader loader, Map<String, List<String>> values);

  /// Returns the class path. Relative entries start at the directory of the system file.
  default List<Path> paths(Map<String, List<String>> values) {
    Path here = Path.of(Objects.requireNonNull(values.get("here")).getFirst());
    return classPath().stream()
        .flatMap(entry -> Stream.of(entry.text(values).split(File.pathSeparator, -1)))
        .map(here::resolve)
        .toList();
  }

  /// The field `client` of a system file.
  record Named(
      @Doc(key = "class", value = "The name of its class.") String className,
      @Doc(key = "classpath", value = "Its jars and directories, relative to this file.")
          @Accepts(Scope.PATHS)
          List<Template> classPath,
      @Doc("Whether it chooses the nodes by itself.") boolean findsLeader)
      implements JavaClient {

    @Override
    public ClientFactory factory(ClassLoader loader, Map<String, List<String>> values) {
      return new ContextLoaderClientFactory(create(ClientFactory.class, loader), loader);
    }

    /// Returns a new instance of the class.
    ///
    /// @throws InvalidInputException if it is missing, or is not a `type`
    <T> T create(Class<T> type, ClassLoader loader) {
      try {
        return loader.loadClass(className).asSubclass(type).getConstructor().newInstance();
      } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
        throw new InvalidInputException(
            "cannot load the client %s, which must be a public %s on the class path: %s"
                .formatted(
                    className, type.getSimpleName(), Objects.requireNonNullElse(e.getCause(), e)),
            e);
      }
    }
  }
}
