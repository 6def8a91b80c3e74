package dev.labrys.simulator.jvm;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A command line of the `java` launcher.
///
/// @param options the options that change the meaning of the program; those that tune the JVM are
///   dropped
/// @param arguments the main class, and its arguments
public record JavaCommand(
    List<String> options,
    List<Path> classPath,
    Map<String, String> properties,
    List<String> arguments) {
  private static final Pattern KEPT =
      Pattern.compile(
          "--add-(opens|exports|modules)=.*|--enable-preview|-(ea|da|enableassertions|disableassertions)(:.*)?");
  private static final Pattern DROPPED =
      Pattern.compile(
          "-X(?!bootclasspath).*|-server|-verbose.*|--(enable-native-access|sun-misc-unsafe-memory-access)=.*");

  /// Returns whether the first word of a command is the `java` launcher.
  public static boolean isJava(String program) {
    return program.equals("java") || program.endsWith("/java");
  }

  /// Returns this command with an entry at the start of its class path.
  public JavaCommand preceding(Path entry) {
    return new JavaCommand(
        options,
        Stream.concat(Stream.of(entry), classPath.stream()).toList(),
        properties,
        arguments);
  }

  /// Returns the words that start this program on a JVM without verification of its classes.
  public List<String> unverified(String java) {
    List<String> words =
        new ArrayList<>(
            List.of(
                java,
                "-XX:-PrintWarnings",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote"));
    words.addAll(options);
    properties.forEach((name, value) -> words.add("-D%s=%s".formatted(name, value)));
    words.add("-cp");
    words.add(
        classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
    words.addAll(arguments);
    return words;
  }

  /// Parses a command, and expands its class path.
  ///
  /// @throws IOException if the command can't be simulated
  public static JavaCommand parse(List<String> command) throws IOException {
    Deque<String> words = new ArrayDeque<>(command.subList(1, command.size()));
    List<String> options = new ArrayList<>();
    Set<Path> classPath = new LinkedHashSet<>();
    Map<String, String> properties = new TreeMap<>();
    while (words.size() > 1 && words.element().startsWith("-")) {
      String word = words.remove();
      switch (word) {
        case "-cp", "-classpath", "--class-path" -> {
          for (String entry : words.remove().split(File.pathSeparator, -1)) {
            expand(Path.of(entry), classPath);
          }
        }
        case "-jar" -> {
          Path jar = Path.of(words.remove());
          expand(jar, classPath);
          words.push(
              attribute(jar, Attributes.Name.MAIN_CLASS)
                  .orElseThrow(() -> new IOException(jar + " has no Main-Class")));
        }
        case "--add-opens", "--add-exports", "--add-modules" ->
            options.add(word + "=" + words.remove());
        case String _ when KEPT.matcher(word).matches() -> options.add(word);
        case String _ when DROPPED.matcher(word).matches() -> {}
        case String _ when word.startsWith("-D") -> {
          String[] pair = word.substring(2).split("=", 2);
          properties.put(pair[0], pair.length == 2 ? pair[1] : "");
        }
        default -> throw new IOException("the option %s is not supported".formatted(word));
      }
    }
    if (classPath.isEmpty() || words.isEmpty() || words.element().matches("[-@].*|.*\\.java")) {
      throw new IOException(
          "its command must be 'java -cp PATH CLASS' or 'java -jar FILE', with compiled classes at"
              + " absolute paths");
    }
    return new JavaCommand(options, List.copyOf(classPath), properties, List.copyOf(words));
  }

  private static void expand(Path entry, Set<Path> classPath) throws IOException {
    if (entry.endsWith("*")) {
      try (Stream<Path> files = Files.list(entry.resolveSibling(""))) {
        for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
          expand(jar, classPath);
        }
      }
    } else if (entry.isAbsolute()
        && Files.exists(entry)
        && classPath.add(entry.normalize())
        && Files.isRegularFile(entry)) {
      for (String other : attribute(entry, Attributes.Name.CLASS_PATH).orElse("").split(" ", -1)) {
        if (!other.isEmpty()) {
          expand(entry.resolveSibling(other), classPath);
        }
      }
    }
  }

  private static Optional<String> attribute(Path jar, Attributes.Name name) throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      return Optional.ofNullable(file.getManifest())
          .map(manifest -> manifest.getMainAttributes().getValue(name));
    }
  }
}
