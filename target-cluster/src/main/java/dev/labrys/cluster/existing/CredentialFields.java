package dev.labrys.cluster.existing;

import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.credentials.Credentials.Login;
import dev.labrys.cluster.credentials.Tls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Parses the credentials in a cluster file, or under `compose`. It reads no secrets, so that a
/// stored run can be checked without them.
public final class CredentialFields {
  private CredentialFields() {}

  static Credentials parse(Path file, YamlFields fields) {
    List<Yaml> clients =
        fields.map("nodes", node -> YamlFields.of(node).required("client")).values().stream()
            .toList();
    return parse(file, fields, clients);
  }

  /// Parses the fields of `file`.
  ///
  /// @param clients the addresses of the nodes, whose scheme may imply TLS
  public static Credentials parse(Path file, YamlFields fields, List<Yaml> clients) {
    Optional<Tls> tls =
        fields
            .optional("tls", yaml -> tls(file, yaml))
            .or(() ->
                clients.stream()
                    .filter(client -> YamlFields.text(client).startsWith("https://"))
                    .findFirst()
                    .map(_ -> Tls.DEFAULT));
    for (Yaml client : clients) {
      if (tls.isPresent() && YamlFields.text(client).startsWith("http://")) {
        throw client.error("expected https://, because the cluster uses TLS");
      }
    }
    return new Credentials(tls, login(file, fields));
  }

  /// Rejects a literal password with an explanation, which an unknown field would not get.
  public static Yaml requireNoPassword(Yaml root) {
    Yaml password = YamlFields.of(root).fields().get("password");
    if (password != null) {
      throw password.error(
          "use 'password-file' or 'password-env', because this file is copied into run"
              + " directories");
    }
    return root;
  }

  private static Tls tls(Path file, Yaml yaml) {
    YamlFields fields = YamlFields.of(yaml, Set.of("ca", "cert", "key", "server-name"));
    Tls tls =
        new Tls(
            fields.optional("ca", name -> path(file, name)),
            fields.optional("cert", name -> path(file, name)),
            fields.optional("key", name -> path(file, name)),
            fields.optional("server-name", YamlFields::text));
    if (tls.cert().isPresent() != tls.key().isPresent()) {
      throw yaml.error("expected both 'cert' and 'key', or neither");
    }
    return tls;
  }

  private static Optional<Login> login(Path file, YamlFields fields) {
    Optional<Path> path = fields.optional("password-file", name -> path(file, name));
    Optional<String> variable = fields.optional("password-env", YamlFields::text);
    if (path.isEmpty() && variable.isEmpty() && !fields.fields().containsKey("user")) {
      return Optional.empty();
    }
    Yaml user = fields.required("user");
    if (path.isPresent() == variable.isPresent()) {
      throw user.error("expected either 'password-file' or 'password-env' for this user");
    }
    return path.map(password -> Login.fromFile(YamlFields.text(user), password))
        .or(() -> variable.map(name -> Login.fromEnvironment(YamlFields.text(user), name)));
  }

  private static Path path(Path file, Yaml name) {
    if (YamlFields.text(name).contains("-----BEGIN")) {
      throw name.error("expected the name of a file, not its contents");
    }
    return file.toAbsolutePath().resolveSibling(YamlFields.text(name)).normalize();
  }
}
