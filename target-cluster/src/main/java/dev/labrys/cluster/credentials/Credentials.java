package dev.labrys.cluster.credentials;

import dev.labrys.cluster.config.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// How clients connect and authenticate to a running cluster. It holds only the locations of
/// secrets, which are read when they are needed, so it is safe to print and to store.
public record Credentials(Optional<Tls> tls, Optional<Login> login) {
  /// Plain connections without authentication.
  public static final Credentials NONE = new Credentials(Optional.empty(), Optional.empty());

  private static final int MAX_FILE_BYTES = 1 << 20;

  /// A part of the credentials that the clients of a system may support.
  public enum Kind {
    TLS,
    SERVER_NAME,
    PASSWORD;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// A user and the source of its password.
  ///
  /// @param password reads the password; throws [InvalidInputException] if it is unavailable
  public record Login(String user, Supplier<String> password) {
    /// Returns a login whose password is the first line of `file`.
    public static Login fromFile(String user, Path file) {
      return new Login(user, new PasswordFile(file));
    }

    /// Returns a login whose password is in an environment variable.
    public static Login fromEnvironment(String user, String variable) {
      return new Login(user, new PasswordVariable(variable));
    }
  }

  private record PasswordFile(Path file) implements Supplier<String> {
    @Override
    public String get() {
      return read(file)
          .lines()
          .findFirst()
          .filter(line -> !line.isEmpty())
          .orElseThrow(() -> new InvalidInputException("the password file is empty: " + file));
    }
  }

  private record PasswordVariable(String name) implements Supplier<String> {
    @Override
    public String get() {
      // The message omits the name, in case the password was entered in its place.
      return Optional.ofNullable(System.getenv(name))
          .filter(value -> !value.isEmpty())
          .orElseThrow(
              () -> new InvalidInputException("the variable that 'password-env' names is not set"));
    }
  }

  /// Returns the parts that are in use.
  public Set<Kind> kinds() {
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    tls.ifPresent(_ -> kinds.add(Kind.TLS));
    tls.flatMap(Tls::serverName).ifPresent(_ -> kinds.add(Kind.SERVER_NAME));
    login.ifPresent(_ -> kinds.add(Kind.PASSWORD));
    return kinds;
  }

  /// Checks that all secrets can be read.
  ///
  /// @throws InvalidInputException if one is missing or malformed
  public void requireReadable() {
    tls.ifPresent(Tls::context);
    Optional<String> _ = login.map(user -> user.password().get());
  }

  /// Replaces the variables that pass credentials to a gateway. Unlike its arguments, the
  /// environment of a process is hidden from other users.
  public void export(Map<String, String> environment) {
    environment.keySet().removeIf(name -> name.matches("LABRYS_(TLS.*|USER|PASSWORD)"));
    tls.ifPresent(settings -> settings.export(environment));
    login.ifPresent(user -> {
      environment.put("LABRYS_USER", user.user());
      environment.put("LABRYS_PASSWORD", user.password().get());
    });
  }

  /// Returns `text` without the password.
  public String redact(String text) {
    return login.map(user -> text.replace(user.password().get(), "***")).orElse(text);
  }

  static String read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new InvalidInputException(
          "cannot read %s (%s)".formatted(file, e.getClass().getSimpleName()), e);
    }
  }
}
