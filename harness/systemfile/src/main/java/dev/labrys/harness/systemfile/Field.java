package dev.labrys.harness.systemfile;

import static dev.labrys.harness.systemfile.FieldType.BOOLEAN;
import static dev.labrys.harness.systemfile.FieldType.COMMAND;
import static dev.labrys.harness.systemfile.FieldType.DURATION;
import static dev.labrys.harness.systemfile.FieldType.ENTRIES;
import static dev.labrys.harness.systemfile.FieldType.FIELDS;
import static dev.labrys.harness.systemfile.FieldType.LIST;
import static dev.labrys.harness.systemfile.FieldType.MAP;
import static dev.labrys.harness.systemfile.FieldType.RULES;
import static dev.labrys.harness.systemfile.FieldType.STRING;
import static dev.labrys.harness.systemfile.FieldType.STRING_OR_LIST;

import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.Tolerance;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fields of a system file. The parser takes their names and defaults from this table, and
/// `docs/reference/system-file.md` and `docs/system.schema.json` are generated from it, in this
/// order. A file may also have the shared [TestSetting]s.
public enum Field {
  NAME("name", STRING.required(), "The name in messages and reports."),
  EXTENDS(
      "extends",
      STRING,
      "A built-in system whose fields this file inherits. `settings`, `environment`, `templates`,"
          + " `commands`, `roles`, `groups` and `vary` are merged by key, and other fields"
          + " replaced. A setting that gets a new default is no longer varied."),
  DESCRIPTION(
      "description",
      STRING,
      "A one-line summary, which `labrys systems` shows for built-in systems."),
  DRIVER(
      "driver",
      STRING.among(NodeRecipe.DriverName.class).orElse("binary"),
      "How the simulator runs the nodes. `binary`: `start`, on [a simulated"
          + " Linux](../how-to/binaries.md). `jvm`: `start`, on [a patched"
          + " JDK](../how-to/java-servers.md). `adapter`: `simulate`. `built-in`: the class of"
          + " `client`, as for labrys-raft."),
  ELECTION_TIMEOUT(
      "election-timeout",
      DURATION.required(),
      "The maximum election timeout, including its random part: `300ms`, or with a setting,"
          + " `\"{timeout}ms\"` or `2 * {timeout}ms`. Hunts scale their faults by it."),

  SETTINGS(
      "settings",
      MAP,
      "Settings and their defaults. Each is a placeholder, and `--set KEY=VALUE` overrides it. One"
          + " with an empty default is required. Values may contain `{here}`. A boolean or integer"
          + " default implies that type. The long form, `{default: 5, type: integer, values: [5,"
          + " 50], description: TEXT}`, may omit any part. The types are `boolean`, `integer`,"
          + " `per-node` (a boolean or integer for each node of an adapter, as in `1/64/8`),"
          + " `duration`, `word`, `version`, `text`, `arguments` (several words) and `file` (the"
          + " placeholder is the file's text). The last two may contain the placeholders of"
          + " `start`. In a saved run, the last three require `--trust`. An argument of `start` or"
          + " a variable is omitted if a setting in it has no value."),
  ENVIRONMENT(
      "environment",
      MAP,
      "Environment variables of `start` and `simulate`. A server inherits only a few"
          + " others, such as `PATH`. For `simulate`, the placeholders of a node are empty."),
  STATUS(
      "status",
      BOOLEAN,
      "Whether nodes answer the request [`status`](line-protocol.md#status). Without it or"
          + " `leader`, faults can't aim at the leader."),
  GROUP_STATUS(
      "group-status", BOOLEAN, "Whether nodes answer [`groups`](line-protocol.md#groups)."),
  ROLES(
      "roles",
      MAP,
      "[The kinds of node](../how-to/roles.md), by name. Each may have its own `start`, `init`,"
          + " `first-node`, `other-nodes`, `image`, `ports`, `environment`, `templates`, `ready`,"
          + " `member-format`, `status`, `group-status` and `leader`."),
  ROLES_NODES("roles.nodes", STRING_OR_LIST.required(), "The number of its nodes, or their names."),
  ROLES_SERVES_CLIENTS("roles.serves-clients", BOOLEAN.orElse("true"), "Whether they get clients."),
  GROUPS("groups", MAP, "What a group, a family of groups or a role needs to be available."),
  GROUPS_QUORUM(
      "groups.quorum", STRING.orElse("majority"), "The healthy members: a number, or `all`."),
  GROUPS_IN_SYNC("groups.in-sync", BOOLEAN, "Whether only a member that was in sync may lead."),
  GROUPS_DEPENDS_ON("groups.depends-on", LIST, "The groups that must be available too."),
  WORKLOAD(
      "workload",
      STRING,
      "The default of `run --workload`, if not `mixed` or, without `key-value`, the first of"
          + " `operations`."),
  OPERATIONS(
      "operations",
      LIST,
      "What a server offers, if not just `key-value` (get, put and compare-and-set). Any other"
          + " entry is a model whose [operations](operations.md) it has itself, such as `watch`."
          + " Hunts draw their workloads. With `http`, the default is what it maps."),
  LEVEL(
      "level",
      STRING,
      "The [level](levels.md) that the system promises, if not linearizability. It may be a"
          + " setting."),
  JAVA(
      "java",
      STRING,
      "A Java file with [your own workloads, client or faults](../how-to/own-test.md), relative to"
          + " this file. Runs and hunts then use its workloads by default."),
  FAULTS(
      "faults",
      STRING.orElse(SystemUnderTest.DEFAULT_FAULTS),
      "The default of `run --faults`. Impossible ones are skipped."),
  DOES_NOT_TOLERATE(
      "does-not-tolerate",
      RULES.among(Hazard.class),
      "What hunts, the default faults and `--faults auto` avoid. `kill` covers every fault"
          + " that may terminate a node. Reports list these exclusions."
          + " They take conditions as in `tolerates`."),
  WAIVED_INVARIANTS(
      "waived-invariants",
      LIST,
      "[Invariants](checks.md#waiving-an-invariant) that don't apply to this design, such as"
          + " `commitment`. Every summary lists them."),
  NEEDS("needs", MAP, "Programs that must be on the `PATH`, each with a hint: `{go: install Go}`."),
  VENDOR_SDK(
      "vendor-sdk",
      STRING.among(VendoredSdk.class),
      "`go`, `rust`, `python` or `java`. Each build first updates a copy of that SDK in `.labrys`,"
          + " beside this file. Commit it."),
  MAVEN(
      "maven",
      LIST,
      "Java libraries to download for `{classpath}`, each as `GROUP:ARTIFACT:VERSION`."),
  BUILD(
      "build",
      COMMAND,
      "Builds the nodes. It runs in `{build}` with the environment of Labrys, once per"
          + " `labrys` command and combination of the settings that it uses."),
  LIBRARY(
      "library",
      FIELDS,
      "Lets `--set library=` select a release or a directory of the library, which runs"
          + " then record. Declare the default release as the setting `library`, and pass"
          + " `{library}` to `build`. Omit this to test only your working tree."),
  LIBRARY_NAME("library.name", STRING.required(), "Its name in its package registry."),
  LIBRARY_VERSIONS(
      "library.versions", LIST, "The minor versions that may be selected: `[\"3.6\", \"3.7\"]`."),
  SIMULATE(
      "simulate",
      COMMAND,
      "Starts the adapter: a process that hosts all nodes of a run, and speaks [the"
          + " simulator protocol](simulator-protocol.md). Later runs reuse it."),
  ADAPTER_FUNCTIONS(
      "adapter-functions",
      STRING,
      "A regular expression for the start of the names of the adapter's functions. A crash"
          + " in one of them is inconclusive, and not blamed on the library."),
  COVERAGE(
      "coverage",
      FIELDS,
      "Enables `hunt --coverage`. It adds the setting `coverage`, which is then `true`, so"
          + " that `build` can instrument the code."),
  COVERAGE_REPORT(
      "coverage.report",
      COMMAND.required(),
      "Runs in `{build}` after the hunt. It must write `{report}/index.html`, and print the"
          + " total on its last line."),
  COVERAGE_MAVEN(
      "coverage.maven", LIST, "Libraries that join `{classpath}` while coverage is measured."),
  START(
      "start",
      COMMAND,
      "Starts one node, which serves [the line protocol](line-protocol.md) on `{client}`. It runs"
          + " in `{data}`, or in the working directory of its image, and must recover from `{data}`"
          + " after a kill. Required by the drivers `binary` and `jvm`."),
  MEMBER_FORMAT(
      "member-format",
      STRING.orElse("{id}={dial}"),
      "The text for each node in `{others}` and `{all}`."),
  ADDRESSES(
      "addresses",
      STRING.among(NodeRecipe.Addresses.class).orElse("per-link"),
      "`per-link`: each node dials a peer at a different address, that of the link's proxy."
          + " `common`: all use the same host name, as libraries that replicate addresses need;"
          + " listen on exactly `{peer}`. It requires Linux, and for processes root or user"
          + " namespaces. `ip`: all use the same IP address, which implies `--links kernel`."
          + " `http-proxy`: all use the same address, speak plain HTTP, and honor `HTTP_PROXY`."),
  PORTS(
      "ports",
      LIST,
      "The names of further ports for peers, each behind the proxies. `[election]` adds the"
          + " placeholder `{election-port}` to `start` and `member-format`; its host is that of"
          + " `{peer}`. It requires `addresses: common` or `ip`."),
  CLIENT_PORT(
      "client-port",
      STRING.orElse("own"),
      "`peer` if clients and peers share one port. `{client}` is then `{peer}`, and each still has"
          + " its own proxy."),
  INIT(
      "init",
      COMMAND,
      "Prepares `{data}` before each start at which it is empty, with the placeholders and the"
          + " environment of `start`. Meanwhile the directory has the file `.labrys-init`. An image"
          + " needs `sh`, `ls`, `find`, `rm` and `sync`."),
  FIRST_NODE(
      "first-node", FIELDS, "What differs for `n1`, unless it has rejoined without its data."),
  FIRST_NODE_INIT("first-node.init", COMMAND, "Replaces `init`."),
  FIRST_NODE_ARGUMENTS("first-node.arguments", COMMAND, "Follow those of `start`, at every start."),
  OTHER_NODES("other-nodes", FIELDS, "Like `first-node`."),
  READY(
      "ready",
      STRING,
      "Text that a node prints when it is ready. Without it, a node is ready when"
          + " `{client}` accepts connections."),
  VERSION("version", COMMAND, "Prints the version for reports on its first line."),
  CRASH_MESSAGES(
      "crash-messages",
      LIST,
      "Log messages that indicate a crash even if the process keeps running: `[\"panic:\","
          + " FATAL]`. Exits are always detected."),
  LOG_PATTERNS(
      "log-patterns",
      FIELDS,
      "Regular expressions for lines of a node's output. Hunts count them, and say if none"
          + " appeared."),
  LOG_PATTERNS_SNAPSHOT_TRANSFER(
      "log-patterns.snapshot-transfer", STRING, "The node has installed another node's snapshot."),
  LOG_PATTERNS_COMPACTION("log-patterns.compaction", STRING, "It has compacted its log."),
  HTTP(
      "http",
      MAP,
      "[The HTTP request](http.md) for each request of the line protocol, instead of a gateway."),
  LEADER(
      "leader",
      FIELDS,
      "[Finds the leader](line-protocol.md#leaders-without-status) of a server without `status`, by"
          + " one of `url`, `run` and `log`. Patterns are regular expressions."),
  LEADER_URL(
      "leader.url",
      STRING,
      "A path on the client port, or `{admin}` and a path. The text is the status code of a GET, a"
          + " space, and the body."),
  LEADER_RUN("leader.run", COMMAND, "A command as in `setup.run`. The text is its output."),
  LEADER_IS(
      "leader.is",
      STRING,
      "A pattern that is in the text of `url` or `run` only if that node leads. It may have the"
          + " placeholders of `start`."),
  LEADER_LOG(
      "leader.log",
      STRING,
      "Such a pattern for the line that a node prints when it becomes the leader."),
  LEADER_UNTIL(
      "leader.until",
      STRING,
      "Required with `log`: one for any other line that ends its leadership."),
  LEADER_TERM(
      "leader.term",
      STRING,
      "A pattern whose group is the term in that text or line, if there is one."),
  LEADER_GROUP("leader.group", STRING, "With `log`, likewise for the name of the line's group."),
  GATEWAY(
      "gateway",
      COMMAND,
      "Starts a gateway for each node that has its own client protocol. It serves the line"
          + " protocol on `{listen}` and forwards to `{node}`, without retries. Faults don't"
          + " affect it."),
  CLIENT(
      "client",
      FIELDS,
      "A [Java client](systems.md#java-clients), which replaces the line protocol."),
  CLIENT_CLASS("client.class", STRING.required(), "The name of its class."),
  CLIENT_CLASSPATH("client.classpath", LIST, "Its jars and directories, relative to this file."),
  CLIENT_FINDS_LEADER("client.finds-leader", BOOLEAN, "Whether it chooses the nodes by itself."),
  SQL("sql", FIELDS, "[A JDBC client](../how-to/databases.md), which replaces the line protocol."),
  SQL_DRIVER("sql.driver", STRING.required(), "Its driver, as `GROUP:ARTIFACT:VERSION` or a jar."),
  SQL_URL("sql.url", STRING.required(), "The URL, with settings and the address `{node}`."),
  SQL_USER("sql.user", STRING, "The user, unless a cluster file names one."),
  SQL_PASSWORD_ENV("sql.password-env", STRING, "The environment variable that has its password."),
  SQL_ISOLATION(
      "sql.isolation",
      STRING.orElse("serializable"),
      "What connections ask for: `read-uncommitted`, `read-committed`, `repeatable-read`,"
          + " `serializable`, or a setting."),
  SQL_SCHEMA(
      "sql.schema",
      STRING_OR_LIST.orElse(
          "CREATE TABLE IF NOT EXISTS labrys (k VARCHAR(200) PRIMARY KEY, v VARCHAR(8000))"),
      "Creates the table unless it exists. All statements may use settings."),
  SQL_SELECT(
      "sql.select", STRING.orElse("SELECT v FROM labrys WHERE k = :key"), "Reads a key's text."),
  SQL_UPDATE(
      "sql.update", STRING.orElse("UPDATE labrys SET v = :value WHERE k = :key"), "Replaces it."),
  SQL_APPEND(
      "sql.append",
      STRING.orElse("UPDATE labrys SET v = CONCAT(v, :value) WHERE k = :key"),
      "Extends it."),
  SQL_INSERT(
      "sql.insert",
      STRING.orElse("INSERT INTO labrys (k, v) VALUES (:key, :value)"),
      "Follows an `update` or `append` that has changed no row."),
  SQL_FAILED_COMMITS(
      "sql.failed-commits",
      STRING_OR_LIST.orElse("40001"),
      "The SQL states with which COMMIT has certainly failed. Any other error in it is unknown."),
  CREDENTIALS(
      "credentials",
      LIST.among(Credentials.Kind.class),
      "The credentials of a cluster file that `http` uses, or the gateway reads from its"
          + " environment. `tls`: `LABRYS_TLS`, `LABRYS_TLS_CA`, `LABRYS_TLS_CERT`,"
          + " `LABRYS_TLS_KEY`. `server-name`: `LABRYS_TLS_SERVER_NAME`. `password`: `LABRYS_USER`,"
          + " `LABRYS_PASSWORD`."),
  ADMIN(
      "admin",
      LIST.among(Administration.Request.class),
      "The admin requests of the line protocol that nodes implement: any of `members`,"
          + " `transfer`, `snapshot`, `prefix`, `local-get` and `hash`."),
  ADMIN_USER(
      "admin-user",
      STRING,
      "If a cluster file names another user, no admin requests are sent as faults."),
  REJOIN(
      "rejoin",
      COMMAND,
      "Declares that a removed node can [rejoin](line-protocol.md#admin-requests) only without"
          + " its data. These arguments, possibly `[]`, are then appended to `start`."),
  FRAMING(
      "framing",
      STRING,
      "How messages between nodes are [delimited](faults.md#links), such as `lines` or"
          + " `length:4:big`. It enables the fault `unreliable`."),
  FILES("files", FIELDS, "Glob patterns within `{data}`, for the fault `corrupt`."),
  FILES_LOG("files.log", STRING, "The log, such as `wal/*`."),
  FILES_SNAPSHOT("files.snapshot", STRING, "The snapshots."),
  FILES_VOTE("files.vote", STRING, "The term and the vote."),
  START_TIMEOUT(
      "start-timeout",
      DURATION,
      "The time limit for starting a node, otherwise 30s (60s in containers), and for gateways,"
          + " steps and commands, otherwise 60s."),
  TEMPLATES(
      "templates",
      MAP,
      "The names and texts of configuration files, which are written to `{templates}` before each"
          + " start. The placeholders of `start` are replaced, and other braces kept."),
  SETUP(
      "setup",
      ENTRIES,
      "Steps that follow the start of all nodes and gateways. Each is repeated until it succeeds."
          + " They don't follow a restart, except when `systems check` has deleted all data;"
          + " gateways keep running then."),
  SETUP_REQUEST(
      "setup.request",
      STRING,
      "A request of the line protocol, which must be answered with `ok`. It may use settings,"
          + " `{id}`, `{number}`, `{advertise}`, `{all}`, and `{nodes}`, which is the names of all"
          + " nodes, separated by spaces."),
  SETUP_RUN(
      "setup.run",
      COMMAND,
      "Instead, a command with the placeholders of `start`, and `{pid}` while the node runs. It"
          + " runs where the node does, with its environment. It is skipped for a cluster file."),
  SETUP_ON(
      "setup.on",
      STRING.orElse("one"),
      "`one` node, which is another in each attempt, or `each` in turn."),
  SETUP_ROLE("setup.role", STRING, "The role of those nodes, if not any."),
  SIMULATED_FILES(
      "simulated-files",
      MAP,
      "The text of further system files for a simulated binary, by their absolute paths, such as"
          + " those in `/proc` and `/sys`."),
  REFUSED_CALLS(
      "refused-calls",
      LIST,
      "The system calls that a simulated binary can do without. If the model lacks one, it fails"
          + " with `ENOSYS` instead of ending the run."),
  PROGRAM(
      "program",
      STRING,
      "The name of the server's binary, for `{program}`. It adds the setting `version`: a release"
          + " number, a path, or `installed`, which is the default. Like `image`, it adds"
          + " `upgrade-to` and `downgrade-to`."),
  INSTALL(
      "install",
      COMMAND,
      "Installs the release `{version}` as `bin/PROGRAM` in its working directory, which is then"
          + " cached."),
  UPGRADE("upgrade", FIELDS, "The vendor's steps, as in `setup`. They may use `{target-version}`."),
  UPGRADE_BEFORE("upgrade.before", ENTRIES, "Before the first node is upgraded."),
  UPGRADE_AFTER("upgrade.after", ENTRIES, "Once all nodes are upgraded."),
  DOWNGRADE("downgrade", FIELDS, "Like `upgrade`."),
  COMMANDS("commands", MAP, "The commands of the fault `command`, by name."),
  COMMANDS_REQUEST("commands.request", STRING, "As in `setup`."),
  COMMANDS_RUN("commands.run", COMMAND, "As in `setup`."),
  COMMANDS_UNDO(
      "commands.undo",
      COMMAND,
      "The request or command that heals the fault. It is repeated until it succeeds, also after a"
          + " restart."),
  COMMANDS_EFFECTS(
      "commands.effects",
      LIST,
      "Any of `may-crash`, `may-depose-leader`, `changes-membership`, `fails-writes`,"
          + " `delays-writes`, `cuts-off-clients`, `corrupts-data` and `loses-durable-data`."),
  COMMANDS_CRASH_MESSAGE(
      "commands.crash-message",
      STRING,
      "Text in the report of the crash that `may-crash` excuses. Without it, only a shutdown or a"
          + " kill is excused."),
  COMMANDS_EACH(
      "commands.each", LIST, "Values of `{each}`. Each makes a command named `NAME.VALUE`."),
  COMMANDS_WHEN("commands.when", MAP, "The values of settings that the command needs."),
  IMAGE(
      "image",
      STRING,
      "An image, which may contain `{version}`, or the path of a Dockerfile, starting with `.` or"
          + " `/`. It makes containers the default. If `start` begins with an option, it is passed"
          + " to the entry point. `build` and `gateway` still run on the host; `needs` and"
          + " `version` are ignored."),
  COMPOSE(
      "compose", MAP, "[A Compose file](../how-to/compose.md) and its nodes, instead of `start`."),
  PREFER_SIMULATION(
      "prefer-simulation",
      BOOLEAN,
      "Whether commands simulate the server unless `--deploy` says otherwise."),
  REPLACED_IN_SIMULATION(
      "replaced-in-simulation",
      LIST,
      "The parts that the server replaces if the system property `labrys.simulated` is set,"
          + " such as native code. Summaries list them as not tested."),
  VARY(
      "vary",
      MAP,
      "The values from which each run draws a setting, unless `--set` pins it: `{pre-vote:"
          + " [true, false]}`. Repeat a value to make it more likely."),
  VARY_IN_SIMULATION("vary-in-simulation", MAP, "Replaces entries of `vary` in simulation."),
  VARY_TOGETHER(
      "vary-together",
      LIST,
      "Settings that depend on each other: if `--set` pins one, none is varied."),
  CLUSTER_SIZES(
      "cluster-sizes",
      LIST,
      "The numbers of nodes in hunts and by default, each from 1 to 9: `[3, 5]`."),
  TOLERATES(
      "tolerates",
      RULES.among(Tolerance.class),
      "[Conditions](#conditions) that hunts create only if they are listed. `CONDITION: {SETTING:"
          + " VALUE}` holds only with all of those values; repeat the condition for alternatives,"
          + " or list several values. The setting `deploy` is the deployment, and a working tree"
          + " counts as the default `library`."),
  KNOWN(
      "known",
      ENTRIES,
      "Findings that have a bug report. A hunt labels those that match all fields of an"
          + " entry, but still fails. In a suite file or the file of `--ignore`, the same entries"
          + " accept them."),
  KNOWN_FINDING(
      "known.finding",
      STRING.required(),
      "The name of the violation, such as `stale-read`, or the ID of the finding."),
  KNOWN_AT("known.at", STRING, "Text that the place of the crash contains."),
  KNOWN_VERSION("known.version", STRING, "The version of the system or library."),
  KNOWN_SET("known.set", MAP, "Values of settings, whether drawn, chosen or by default."),
  KNOWN_FAULTS(
      "known.faults",
      LIST,
      "Kinds of faults and situations that preceded the violation, or `single-node`."),
  KNOWN_ISSUE("known.issue", STRING, "Where the bug is tracked."),
  KNOWN_UNTIL(
      "known.until",
      STRING,
      "The last day on which the entry accepts the finding, as `YYYY-MM-DD`."),
  VERIFY(
      "verify",
      ENTRIES,
      "The runs of `systems check --verify`. Include a broken configuration, to show that"
          + " tests can fail."),
  VERIFY_EXPECT(
      "verify.expect",
      STRING_OR_LIST.required(),
      "`valid`, or a list of the violations that the run is meant to cause: `%s`, or an adapter's own invariant. No other counts."
          .formatted(String.join("`, `", Symptom.builtIn().stream().map(Symptom::name).toList()))),
  VERIFY_SET("verify.set", MAP, "Values of settings."),
  VERIFY_WORKLOAD("verify.workload", STRING.orElse("register"), "The workload."),
  VERIFY_FAULTS("verify.faults", STRING, "The kinds of faults, if not those of `faults`.");

  private final String path;

  // A record of immutable values.
  @SuppressWarnings("ImmutableEnumChecker")
  private final FieldType type;

  private final String description;

  Field(String path, FieldType type, String description) {
    this.path = path;
    this.type = type;
    this.description = description;
  }

  /// Returns the top-level fields of a file, with their defaults.
  static YamlFields readFile(Yaml yaml) {
    return read(yaml, withPrefix(""), TestSettings.FIELDS);
  }

  /// Returns the fields that are nested in a value of this field, with their defaults.
  YamlFields readNested(Yaml yaml) {
    return readNested(yaml, List.of());
  }

  /// Like [#readNested(Yaml)], but also accepts `further` fields, without their defaults.
  YamlFields readNested(Yaml yaml, List<Field> further) {
    return read(yaml, nested(), further.stream().map(Field::key).toList());
  }

  private static YamlFields read(Yaml yaml, List<Field> table, Collection<String> further) {
    Set<String> keys =
        Stream.concat(table.stream().map(Field::key), further.stream()).collect(Collectors.toSet());
    YamlFields given = YamlFields.of(yaml, keys);
    Map<String, Yaml> values = new LinkedHashMap<>(given.fields());
    for (Field field : table) {
      if (field.type.isRequired()) {
        Yaml _ = given.required(field.key());
      }
      field
          .type
          .defaultValue()
          .ifPresent(text -> values.putIfAbsent(field.key(), new Yaml.Scalar(yaml.line(), text)));
    }
    return new YamlFields(yaml, values);
  }

  public List<Field> nested() {
    return withPrefix(path + ".");
  }

  static List<Field> withPrefix(String prefix) {
    return Stream.of(values()).filter(field -> field.path.equals(prefix + field.key())).toList();
  }

  /// Returns the name within the enclosing mapping.
  public String key() {
    return path.substring(path.indexOf('.') + 1);
  }

  public FieldType type() {
    return type;
  }

  /// Returns the description, in Markdown.
  public String description() {
    return description;
  }

  /// Returns the full name, such as `library.versions`.
  @Override
  public String toString() {
    return path;
  }
}
