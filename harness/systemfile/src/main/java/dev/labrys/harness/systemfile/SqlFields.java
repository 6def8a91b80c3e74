package dev.labrys.harness.systemfile;

import static dev.labrys.cluster.config.InvalidFieldException.require;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.sql.SqlClient;
import dev.labrys.cluster.sql.SqlMapping;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SequencedMap;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// The field `sql` of a system file.
record SqlFields(
    @Doc("Its driver, as `GROUP:ARTIFACT:VERSION` or a jar.") @Accepts(Scope.PATHS) Template driver,
    @Doc("The URL, with settings and the address `{node}`.") @Accepts(Scope.URL) Template url,
    @Doc("The user, unless a cluster file names one.") Optional<String> user,
    @Doc("The environment variable that has its password.") Optional<String> passwordEnv,
    @Doc(
            "What connections ask for: `read-uncommitted`, `read-committed`, `repeatable-read`,"
                + " `serializable`, or a setting.")
        @Default("serializable")
        @Accepts(Scope.SETTINGS)
        Template isolation,
    @Doc("Creates the table unless it exists. All statements may use settings.")
        @Default("CREATE TABLE IF NOT EXISTS labrys (k VARCHAR(200) PRIMARY KEY, v VARCHAR(8000))")
        List<String> schema,
    @Doc("Reads a key's text.") @Default("SELECT v FROM labrys WHERE k = :key") String select,
    @Doc("Replaces it.") @Default("UPDATE labrys SET v = :value WHERE k = :key") String update,
    @Doc("Extends it.") @Default("UPDATE labrys SET v = CONCAT(v, :value) WHERE k = :key")
        String append,
    @Doc("Follows an `update` or `append` that has changed no row.")
        @Default("INSERT INTO labrys (k, v) VALUES (:key, :value)")
        String insert,
    @Doc(
            "The SQL states with which COMMIT has certainly failed. Any other error in it is"
                + " unknown.")
        @Default("40001")
        List<String> failedCommits)
    implements JavaClient {
  private static final Pattern PASSWORD = Pattern.compile("(?i)(password|pwd)=|//[^/@]*:[^/@]*@");

  SqlFields {
    String address = String.join(" ", url.words());
    require(
        !PASSWORD.matcher(address).find(),
        "url",
        "runs would save this password; name its variable in 'password-env'");
    require(
        address.contains("{node"),
        "url",
        "the URL must have {node}, or {node-host} and {node-port}, so that clients reach their"
            + " nodes");
    require(
        driver.words().getLast().matches(".*(\\.jar|:.*:.*|\\})"),
        "driver",
        "expected the driver's GROUP:ARTIFACT:VERSION or the path of its jar, not its class");
  }

  /// Returns the step that [tries the statements][SqlClient#tryStatements] before a run.
  static Runbook.Step trial(
      SystemFile file, Supplier<ClientFactory> clients, SystemSettings system, Duration timeout) {
    Runbook.Task task =
        node -> {
          SequencedMap<NodeId, Address> own =
              new TreeMap<>(Map.of(node.id(), node.address(Program.CLIENT_PORT)));
          try (Client client = clients.get().client(own, Client.Routing.OWN_NODE, system)) {
            if (client instanceof SqlClient sql) {
              sql.tryStatements(timeout);
            }
          }
        };
    return new Runbook.Step("the first transaction", task, false, file::servesClients, true);
  }

  /// Rejects settings that would put a password into the URL.
  void check(Settings settings) {
    InvalidInputException.require(
        !PASSWORD.matcher(url.text(Template.values(settings))).find(),
        "runs would save the password in this setting; name its variable in 'sql.password-env'");
  }

  /// Returns the Maven coordinates of the driver, unless it is a file.
  Optional<Template> library() {
    return driver.words().getLast().endsWith(".jar") ? Optional.empty() : Optional.of(driver);
  }

  @Override
  public List<Template> classPath() {
    return List.of(library().isPresent() ? new Template(List.of("{classpath}")) : driver);
  }

  @Override
  public ClientFactory factory(ClassLoader loader, Map<String, List<String>> values) {
    Driver found = driverFor(url(values, new Address("127.0.0.1", 1)), loader);
    SqlMapping mapping = mapping(values);

    Credentials own =
        new Credentials(
            Optional.empty(),
            passwordEnv.map(
                variable -> Credentials.Login.fromEnvironment(user.orElse(""), variable)));
    AtomicBoolean hasSchema = new AtomicBoolean();
    return (nodes, routing, system) -> {
      Credentials credentials =
          system.credentials().login().isPresent() ? system.credentials() : own;
      Properties login = new Properties();
      credentials
          .login()
          .map(Credentials.Login::user)
          .or(() -> user)
          .ifPresent(name -> login.setProperty("user", name));
      credentials.login().ifPresent(each -> login.setProperty("password", each.password().get()));
      return new SqlClient(
          new SqlClient.Database(
              node -> found.connect(url(values, node), login),
              mapping,
              system.keyPrefix(),
              credentials::redact,
              hasSchema),
          nodes,
          routing);
    };
  }

  private String url(Map<String, List<String>> values, Address node) {
    Map<String, List<String>> all = new HashMap<>(values);
    Template.put(all, "node", node);
    return url.text(all);
  }

  private Driver driverFor(String sample, ClassLoader loader) {
    try {
      for (Driver candidate : ServiceLoader.load(Driver.class, loader)) {
        if (candidate.acceptsURL(sample)) {
          return candidate;
        }
      }
    } catch (SQLException _) {
      // Reported below.
    }
    throw new InvalidInputException(
        "%s has no JDBC driver that accepts the URL %s; check 'sql.driver' and 'sql.url'"
            .formatted(driver.words().getFirst(), url.words().getFirst()));
  }

  private SqlMapping mapping(Map<String, List<String>> values) {
    return new SqlMapping(
        YamlFields.constant(SqlMapping.Isolation.class, new Yaml.Scalar(0, isolation.text(values))),
        schema.stream().map(sql -> Template.fillText(sql, values)).toList(),
        Template.fillText(select, values),
        Template.fillText(insert, values),
        Template.fillText(update, values),
        Template.fillText(append, values),
        Set.copyOf(failedCommits));
  }
}
