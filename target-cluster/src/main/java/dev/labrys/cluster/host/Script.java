package dev.labrys.cluster.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// A shell script among the resources of a class. Its text is part of each command, so that nothing
/// has to be installed on a host.
public record Script(String name, String text) {
  /// Reads the script that is in the package of `owner`.
  public static Script of(Class<?> owner, String name) {
    try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
      return new Script(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the command that runs this script. A collection stands for its elements.
  public List<String> command(Object... arguments) {
    return Stream.concat(
            Stream.of("/bin/sh", "-c", text, name),
            Stream.of(arguments)
                .flatMap(argument ->
                    argument instanceof Collection<?> words ? words.stream() : Stream.of(argument))
                .map(Object::toString))
        .toList();
  }
}
