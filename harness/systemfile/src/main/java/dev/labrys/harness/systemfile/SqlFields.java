package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.sql.SqlClient;
import dev.labrys.cluster.sql.SqlMapping;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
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

/// The field `sql` of a system file. [Field] describes its parts.
record SqlFields(Template driver, Template url, YamlFields fields) implements JavaClient {
  private static final Pattern PASSWORD = Pattern.compile("(?i)(password|pwd)=|//[^/@]*:[^/@]*@");

  static SqlFields parse(Yaml yaml, TemplateParser templates) {
    YamlFields fields = Field.SQL.readNested(yaml);
    Yaml url = fields.required(Field.SQL_URL.key());
    if (PASSWORD.matcher(YamlFields.text(url)).find()) {
      throw url.error("runs would save this password; name its variable in 'password-env'");
    }
    if (!YamlFields.text(url).contains("{node")) {
      throw url.error(
          "the URL must have {node}, or {node-host} and {node-port}, so that clients reach their"
              + " nodes");
    }
    Yaml driver = fields.required(Field.SQL_DRIVER.key());
    if (!YamlFields.text(driver).matches(".*(\\.jar|:.*:.*|\\})")) {
      throw driver.error(
          "expected the driver's GROUP:ARTIFACT:VERSION or the path of its jar, not its class");
    }
    Set<String> known = new HashSet<>(templates.settings());
    Placeholder.NODE.names().forEach(known::add);
    Template _ = Template.parse(fields.required(Field.SQL_ISOLATION.key()), templates.settings());
    return new SqlFields(
        templates.parse(driver, Field.CLIENT_CLASSPATH), Template.parse(url, known), fields);
  }

  /// Returns the step that [tries the statements][SqlClient#tryStatements] before a run.
  static Runbook.Step trial(
      NodeRecipe file, Supplier<ClientFactory> clients, SystemSettings system, Duration timeout) {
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
    Optional<String> user = fields.optional(Field.SQL_USER.key(), YamlFields::text);
    Credentials own =
        new Credentials(
            Optional.empty(),
            fields
                .optional(Field.SQL_PASSWORD_ENV.key(), YamlFields::text)
                .map(variable -> Credentials.Login.fromEnvironment(user.orElse(""), variable)));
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
    Yaml isolation = fields.required(Field.SQL_ISOLATION.key());
    return new SqlMapping(
        SystemFile.constant(
            SqlMapping.Isolation.class,
            new Yaml.Scalar(
                isolation.line(), Template.fillText(YamlFields.text(isolation), values))),
        texts(Field.SQL_SCHEMA).stream().map(sql -> Template.fillText(sql, values)).toList(),
        statement(Field.SQL_SELECT, values),
        statement(Field.SQL_INSERT, values),
        statement(Field.SQL_UPDATE, values),
        statement(Field.SQL_APPEND, values),
        Set.copyOf(texts(Field.SQL_FAILED_COMMITS)));
  }

  private String statement(Field field, Map<String, List<String>> values) {
    return Template.fillText(YamlFields.text(fields.required(field.key())), values);
  }

  private List<String> texts(Field field) {
    return fields.required(field.key()) instanceof Yaml.Scalar(int _, String text)
        ? List.of(text)
        : fields.items(field.key(), YamlFields::text);
  }
}
