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
import dev.labrys.history.record.Tolerance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fields of a system file. The parser takes their names and defaults from this table, and
/// `docs/reference/system-file.md` and `docs/system.schema.json` are generated from it.
public enum Field {
  NAME("name", STRING.required(), Scope.ALL, "The name in messages and reports."),
  EXTENDS(
      "extends",
      STRING,
      Scope.ALL,
      "A built-in system whose fields this file inherits. `settings`, `environment`, `templates`,"
          + " `commands` and `vary` are merged by key, and other fields replaced. A setting that"
          + " gets a new default is no longer varied."),
  DESCRIPTION(
      "description",
      STRING,
      Scope.ALL,
      "A one-line summary, which `labrys systems` shows for built-in systems."),
  DRIVER(
      "driver",
      STRING.among(Recipe.DriverName.class).orElse("binary"),
      Scope.ALL,
      "How the simulator runs the nodes. `binary`: `start`, on [a simulated"
          + " Linux](../how-to/binaries.md). `jvm`: `start`, on [a patched"
          + " JDK](../how-to/java-servers.md). `adapter`: `simulate`. `built-in`: the class of"
          + " `client`, as for labrys-raft."),
  ELECTION_TIMEOUT(
      "election-timeout",
      DURATION.required(),
      Scope.ALL,
      "The maximum election timeout, including its random part: `300ms`, or with a setting,"
          + " `\"{timeout}ms\"` or `2 * {timeout}ms`. Hunts scale their faults by it."),
  RECOVERY(
      "recovery",
      DURATION,
      Scope.ALL,
      "The [bound](liveness.md#the-bound) within which a healthy majority must make progress."),
  CLIENT_TIMEOUT("client-timeout", DURATION, Scope.ALL, "How long clients wait for a reply."),
  RATE("rate", STRING, Scope.ALL, "The operations per second of all clients together."),
  CLIENTS("clients", STRING, Scope.ALL, "The number of concurrent clients."),
  SETTINGS(
      "settings",
      MAP,
      Scope.ALL,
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
      Scope.ALL,
      "Environment variables of `start` and `simulate`. A server inherits only a few"
          + " others, such as `PATH`. For `simulate`, the placeholders of a node are empty."),
  STATUS(
      "status",
      BOOLEAN,
      Scope.ALL,
      "Whether nodes answer the request [`status`](line-protocol.md#status). Without it or"
          + " `leader`, faults can't aim at the leader."),
  WORKLOAD(
      "workload",
      STRING,
      Scope.ALL,
      "The default of `run --workload`, if not `mixed` or, without `key-value`, the first of"
          + " `operations`."),
  OPERATIONS(
      "operations",
      LIST,
      Scope.ALL,
      "What a server offers, if not just `key-value` (get, put and compare-and-set). Any other"
          + " entry is a model whose [operations](operations.md) it has itself, such as `watch`."
          + " Hunts draw their workloads. With `http`, the default is what it maps."),
  JAVA(
      "java",
      STRING,
      Scope.ALL,
      "A Java file with [your own workloads, client or faults](../how-to/own-test.md), relative to"
          + " this file. Runs and hunts then use its workloads by default."),
  FAULTS(
      "faults",
      STRING.orElse(SystemUnderTest.DEFAULT_FAULTS),
      Scope.ALL,
      "The default of `run --faults`. Impossible ones are skipped."),
  DOES_NOT_TOLERATE(
      "does-not-tolerate",
      RULES.among(Hazard.class),
      Scope.ALL,
      "What hunts, the default faults and `--faults auto` avoid. `kill` covers every fault"
          + " that may terminate a node. Reports list these exclusions."
          + " They take conditions as in `tolerates`."),
  WAIVED_INVARIANTS(
      "waived-invariants",
      LIST,
      Scope.ALL,
      "[Invariants](checks.md#waiving-an-invariant) that don't apply to this design, such as"
          + " `commitment`. Every summary lists them."),
  NEEDS(
      "needs",
      MAP,
      Scope.BUILDS,
      "Programs that must be on the `PATH`, each with a hint: `{go: install Go}`."),
  VENDOR_SDK(
      "vendor-sdk",
      STRING.among(VendoredSdk.class),
      Scope.BUILDS,
      "`go`, `rust`, `python` or `java`. Each build first updates a copy of that SDK in `.labrys`,"
          + " beside this file. Commit it."),
  MAVEN(
      "maven",
      LIST,
      Scope.BUILDS,
      "Java libraries to download for `{classpath}`, each as `GROUP:ARTIFACT:VERSION`."),
  BUILD(
      "build",
      COMMAND,
      Scope.BUILDS,
      "Builds the nodes. It runs in `{build}` with the environment of Labrys, once per"
          + " `labrys` command and combination of the settings that it uses."),
  LIBRARY(
      "library",
      FIELDS,
      Scope.BUILDS,
      "Lets `--set library=` select a release or a directory of the library, which runs"
          + " then record. Declare the default release as the setting `library`, and pass"
          + " `{library}` to `build`. Omit this to test only your working tree."),
  LIBRARY_NAME(
      "library.name", STRING.required(), Scope.BUILDS, "Its name in its package registry."),
  LIBRARY_VERSIONS(
      "library.versions",
      LIST,
      Scope.BUILDS,
      "The minor versions that may be selected: `[\"3.6\", \"3.7\"]`."),
  SIMULATE(
      "simulate",
      COMMAND,
      Scope.ADAPTERS,
      "Starts the adapter: a process that hosts all nodes of a run, and speaks [the"
          + " simulator protocol](simulator-protocol.md). Later runs reuse it."),
  ADAPTER_FUNCTIONS(
      "adapter-functions",
      STRING,
      Scope.ADAPTERS,
      "A regular expression for the start of the names of the adapter's functions. A crash"
          + " in one of them is inconclusive, and not blamed on the library."),
  COVERAGE(
      "coverage",
      FIELDS,
      Scope.ADAPTERS,
      "Enables `hunt --coverage`. It adds the setting `coverage`, which is then `true`, so"
          + " that `build` can instrument the code."),
  COVERAGE_REPORT(
      "coverage.report",
      COMMAND.required(),
      Scope.ADAPTERS,
      "Runs in `{build}` after the hunt. It must write `{report}/index.html`, and print the"
          + " total on its last line."),
  COVERAGE_MAVEN(
      "coverage.maven",
      LIST,
      Scope.ADAPTERS,
      "Libraries that join `{classpath}` while coverage is measured."),
  START(
      "start",
      COMMAND,
      Scope.SERVERS,
      "Starts one node, which serves [the line protocol](line-protocol.md) on `{client}`. It runs"
          + " in `{data}`, or in the working directory of its image, and must recover from `{data}`"
          + " after a kill. Required by the drivers `binary` and `jvm`."),
  MEMBER_FORMAT(
      "member-format",
      STRING.orElse("{id}={dial}"),
      Scope.SERVERS,
      "The text for each node in `{others}` and `{all}`."),
  ADDRESSES(
      "addresses",
      STRING.among(Recipe.Addresses.class).orElse("per-link"),
      Scope.SERVERS,
      "`per-link`: each node dials a peer at a different address, that of the link's proxy."
          + " `common`: all use the same host name, as libraries that replicate addresses need;"
          + " listen on exactly `{peer}`. It requires Linux, and for processes root or user"
          + " namespaces. `ip`: all use the same IP address, which implies `--links kernel`."
          + " `http-proxy`: all use the same address, speak plain HTTP, and honor `HTTP_PROXY`."),
  PORTS(
      "ports",
      LIST,
      Scope.SERVERS,
      "The names of further ports for peers, each behind the proxies. `[election]` adds the"
          + " placeholder `{election-port}` to `start` and `member-format`; its host is that of"
          + " `{peer}`. It requires `addresses: common` or `ip`."),
  CLIENT_PORT(
      "client-port",
      STRING.orElse("own"),
      Scope.SERVERS,
      "`peer` if clients and peers share one port. `{client}` is then `{peer}`, and each still has"
          + " its own proxy."),
  INIT(
      "init",
      COMMAND,
      Scope.SERVERS,
      "Prepares `{data}` before each start at which it is empty, with the placeholders and the"
          + " environment of `start`. Meanwhile the directory has the file `.labrys-init`. An image"
          + " needs `sh`, `ls`, `find`, `rm` and `sync`."),
  FIRST_NODE(
      "first-node",
      FIELDS,
      Scope.SERVERS,
      "What differs for `n1`, unless it has rejoined without its data."),
  FIRST_NODE_INIT("first-node.init", COMMAND, Scope.SERVERS, "Replaces `init`."),
  FIRST_NODE_ARGUMENTS(
      "first-node.arguments", COMMAND, Scope.SERVERS, "Follow those of `start`, at every start."),
  OTHER_NODES("other-nodes", FIELDS, Scope.SERVERS, "Like `first-node`."),
  READY(
      "ready",
      STRING,
      Scope.SERVERS,
      "Text that a node prints when it is ready. Without it, a node is ready when"
          + " `{client}` accepts connections."),
  VERSION("version", COMMAND, Scope.SERVERS, "Prints the version for reports on its first line."),
  CRASH_MESSAGES(
      "crash-messages",
      LIST,
      Scope.SERVERS,
      "Log messages that indicate a crash even if the process keeps running: `[\"panic:\","
          + " FATAL]`. Exits are always detected."),
  LOG_PATTERNS(
      "log-patterns",
      FIELDS,
      Scope.SERVERS,
      "Regular expressions for lines of a node's output. Hunts count them, and say if none"
          + " appeared."),
  LOG_PATTERNS_SNAPSHOT_TRANSFER(
      "log-patterns.snapshot-transfer",
      STRING,
      Scope.SERVERS,
      "The node has installed another node's snapshot."),
  LOG_PATTERNS_COMPACTION(
      "log-patterns.compaction", STRING, Scope.SERVERS, "It has compacted its log."),
  HTTP(
      "http",
      MAP,
      Scope.SERVERS,
      "[The HTTP request](http.md) for each request of the line protocol, instead of a gateway."),
  LEADER(
      "leader",
      FIELDS,
      Scope.SERVERS,
      "[Finds the leader](line-protocol.md#leaders-without-status) of a server without `status`, by"
          + " one of `url`, `run` and `log`. Patterns are regular expressions."),
  LEADER_URL(
      "leader.url",
      STRING,
      Scope.SERVERS,
      "A path on the client port, or `{admin}` and a path. The text is the status code of a GET, a"
          + " space, and the body."),
  LEADER_RUN(
      "leader.run", COMMAND, Scope.SERVERS, "A command as in `setup.run`. The text is its output."),
  LEADER_IS(
      "leader.is",
      STRING,
      Scope.SERVERS,
      "A pattern that is in the text of `url` or `run` only if that node leads. It may have the"
          + " placeholders of `start`."),
  LEADER_LOG(
      "leader.log",
      STRING,
      Scope.SERVERS,
      "Such a pattern for the line that a node prints when it becomes the leader."),
  LEADER_UNTIL(
      "leader.until",
      STRING,
      Scope.SERVERS,
      "Required with `log`: one for any other line that ends its leadership."),
  LEADER_TERM(
      "leader.term",
      STRING,
      Scope.SERVERS,
      "A pattern whose group is the term in that text or line, if there is one."),
  GATEWAY(
      "gateway",
      COMMAND,
      Scope.SERVERS,
      "Starts a gateway for each node that has its own client protocol. It serves the line"
          + " protocol on `{listen}` and forwards to `{node}`, without retries. Faults don't"
          + " affect it."),
  CLIENT(
      "client",
      FIELDS,
      Scope.SERVERS,
      "A [Java client](systems.md#java-clients), which replaces the line protocol."),
  CLIENT_CLASS("client.class", STRING.required(), Scope.SERVERS, "The name of its class."),
  CLIENT_CLASSPATH(
      "client.classpath", LIST, Scope.SERVERS, "Its jars and directories, relative to this file."),
  CREDENTIALS(
      "credentials",
      LIST.among(Credentials.Kind.class),
      Scope.SERVERS,
      "The credentials of a cluster file that `http` uses, or the gateway reads from its"
          + " environment. `tls`: `LABRYS_TLS`, `LABRYS_TLS_CA`, `LABRYS_TLS_CERT`,"
          + " `LABRYS_TLS_KEY`. `server-name`: `LABRYS_TLS_SERVER_NAME`. `password`: `LABRYS_USER`,"
          + " `LABRYS_PASSWORD`."),
  ADMIN(
      "admin",
      LIST.among(Administration.Request.class),
      Scope.SERVERS,
      "The admin requests of the line protocol that nodes implement: any of `members`,"
          + " `transfer`, `snapshot`, `prefix`, `local-get` and `hash`."),
  ADMIN_USER(
      "admin-user",
      STRING,
      Scope.SERVERS,
      "If a cluster file names another user, no admin requests are sent as faults."),
  REJOIN(
      "rejoin",
      COMMAND,
      Scope.SERVERS,
      "Declares that a removed node can [rejoin](line-protocol.md#admin-requests) only without"
          + " its data. These arguments, possibly `[]`, are then appended to `start`."),
  FRAMING(
      "framing",
      STRING,
      Scope.SERVERS,
      "How messages between nodes are [delimited](faults.md#links), such as `lines` or"
          + " `length:4:big`. It enables the fault `unreliable`."),
  FILES("files", FIELDS, Scope.SERVERS, "Glob patterns within `{data}`, for the fault `corrupt`."),
  FILES_LOG("files.log", STRING, Scope.SERVERS, "The log, such as `wal/*`."),
  FILES_SNAPSHOT("files.snapshot", STRING, Scope.SERVERS, "The snapshots."),
  FILES_VOTE("files.vote", STRING, Scope.SERVERS, "The term and the vote."),
  START_TIMEOUT(
      "start-timeout",
      DURATION,
      Scope.SERVERS,
      "The time limit for starting a node, otherwise 30s (60s in containers), and for gateways,"
          + " steps and commands, otherwise 60s."),
  TEMPLATES(
      "templates",
      MAP,
      Scope.SERVERS,
      "The names and texts of configuration files, which are written to `{templates}` before each"
          + " start. The placeholders of `start` are replaced, and other braces kept."),
  SETUP(
      "setup",
      ENTRIES,
      Scope.SERVERS,
      "Steps that follow the start of all nodes and gateways. Each is repeated until it succeeds."
          + " They don't follow a restart, except when `systems check` has deleted all data;"
          + " gateways keep running then."),
  SETUP_REQUEST(
      "setup.request",
      STRING,
      Scope.SERVERS,
      "A request of the line protocol, which must be answered with `ok`. It may use settings,"
          + " `{id}`, `{number}`, `{advertise}`, `{all}`, and `{nodes}`, which is the names of all"
          + " nodes, separated by spaces."),
  SETUP_RUN(
      "setup.run",
      COMMAND,
      Scope.SERVERS,
      "Instead, a command with the placeholders of `start`. It runs in the node's container or"
          + " namespace, with its environment. It is skipped for a cluster file."),
  SETUP_ON(
      "setup.on",
      STRING.orElse("one"),
      Scope.SERVERS,
      "`one` node, which is another in each attempt, or `each` in turn."),
  PROGRAM(
      "program",
      STRING,
      Scope.OPERATORS,
      "The name of the server's binary, for `{program}`. It adds the setting `version`: a release"
          + " number, a path, or `installed`, which is the default. Like `image`, it adds"
          + " `upgrade-to` and `downgrade-to`."),
  INSTALL(
      "install",
      COMMAND,
      Scope.OPERATORS,
      "Installs the release `{version}` as `bin/PROGRAM` in its working directory, which is then"
          + " cached."),
  UPGRADE(
      "upgrade",
      FIELDS,
      Scope.OPERATORS,
      "The vendor's steps, as in `setup`. They may use `{target-version}`."),
  UPGRADE_BEFORE("upgrade.before", ENTRIES, Scope.OPERATORS, "Before the first node is upgraded."),
  UPGRADE_AFTER("upgrade.after", ENTRIES, Scope.OPERATORS, "Once all nodes are upgraded."),
  DOWNGRADE("downgrade", FIELDS, Scope.OPERATORS, "Like `upgrade`."),
  COMMANDS("commands", MAP, Scope.OPERATORS, "The commands of the fault `command`, by name."),
  COMMANDS_REQUEST("commands.request", STRING, Scope.OPERATORS, "As in `setup`."),
  COMMANDS_RUN("commands.run", COMMAND, Scope.OPERATORS, "As in `setup`."),
  COMMANDS_UNDO(
      "commands.undo",
      COMMAND,
      Scope.OPERATORS,
      "The request or command that heals the fault. It is repeated until it succeeds, also after a"
          + " restart."),
  COMMANDS_EFFECTS(
      "commands.effects",
      LIST,
      Scope.OPERATORS,
      "Any of `may-crash`, `may-depose-leader`, `changes-membership`, `fails-writes`,"
          + " `delays-writes` and `cuts-off-clients`."),
  COMMANDS_CRASH_MESSAGE(
      "commands.crash-message",
      STRING,
      Scope.OPERATORS,
      "Text in the report of the crash that `may-crash` excuses. Without it, only a shutdown or a"
          + " kill is excused."),
  COMMANDS_EACH(
      "commands.each",
      LIST,
      Scope.OPERATORS,
      "Values of `{each}`. Each makes a command named `NAME.VALUE`."),
  COMMANDS_WHEN(
      "commands.when", MAP, Scope.OPERATORS, "The values of settings that the command needs."),
  IMAGE(
      "image",
      STRING,
      Scope.CONTAINERS,
      "An image, which may contain `{version}`, or the path of a Dockerfile, starting with `.` or"
          + " `/`. It makes containers the default. If `start` begins with an option, it is passed"
          + " to the entry point. `build` and `gateway` still run on the host; `needs` and"
          + " `version` are ignored."),
  COMPOSE(
      "compose",
      MAP,
      Scope.CONTAINERS,
      "[A Compose file](../how-to/compose.md) and its nodes, instead of `start`."),
  PREFER_SIMULATION(
      "prefer-simulation",
      BOOLEAN,
      Scope.JAVA_SERVERS,
      "Whether commands simulate the server unless `--deploy` says otherwise."),
  REPLACED_IN_SIMULATION(
      "replaced-in-simulation",
      LIST,
      Scope.JAVA_SERVERS,
      "The parts that the server replaces if the system property `labrys.simulated` is set,"
          + " such as native code. Summaries list them as not tested."),
  SIMULATED_FILES(
      "simulated-files",
      MAP,
      Scope.SERVERS,
      "The text of further system files for a simulated binary, by their absolute paths, such as"
          + " those in `/proc` and `/sys`."),
  REFUSED_CALLS(
      "refused-calls",
      LIST,
      Scope.SERVERS,
      "The system calls that a simulated binary can do without. If the model lacks one, it fails"
          + " with `ENOSYS` instead of ending the run."),
  VARY(
      "vary",
      MAP,
      Scope.HUNTS,
      "The values from which each run draws a setting, unless `--set` pins it: `{pre-vote:"
          + " [true, false]}`. Repeat a value to make it more likely."),
  VARY_IN_SIMULATION(
      "vary-in-simulation", MAP, Scope.HUNTS, "Replaces entries of `vary` in simulation."),
  VARY_TOGETHER(
      "vary-together",
      LIST,
      Scope.HUNTS,
      "Settings that depend on each other: if `--set` pins one, none is varied."),
  CLUSTER_SIZES(
      "cluster-sizes",
      LIST,
      Scope.HUNTS,
      "Restricts the numbers of nodes, each from 1 to 9: `[3, 5]`."),
  TOLERATES(
      "tolerates",
      RULES.among(Tolerance.class),
      Scope.HUNTS,
      "[Conditions](#conditions) that hunts create only if they are listed. `CONDITION: {SETTING:"
          + " VALUE}` holds only with all of those values; repeat the condition for alternatives,"
          + " or list several values. The setting `deploy` is the deployment, and a working tree"
          + " counts as the default `library`."),
  KNOWN(
      "known",
      ENTRIES,
      Scope.HUNTS,
      "Findings that have a bug report. A hunt labels those that match all fields of an"
          + " entry, but still fails. In a suite file or the file of `--ignore`, the same entries"
          + " accept them."),
  KNOWN_FINDING(
      "known.finding",
      STRING.required(),
      Scope.HUNTS,
      "The name of the violation, such as `stale-read`, or the ID of the finding."),
  KNOWN_AT("known.at", STRING, Scope.HUNTS, "Text that the place of the crash contains."),
  KNOWN_VERSION("known.version", STRING, Scope.HUNTS, "The version of the system or library."),
  KNOWN_SET(
      "known.set", MAP, Scope.HUNTS, "Values of settings, whether drawn, chosen or by default."),
  KNOWN_FAULTS(
      "known.faults",
      LIST,
      Scope.HUNTS,
      "Kinds of faults and situations that preceded the violation, or `single-node`."),
  KNOWN_ISSUE("known.issue", STRING, Scope.HUNTS, "Where the bug is tracked."),
  KNOWN_UNTIL(
      "known.until",
      STRING,
      Scope.HUNTS,
      "The last day on which the entry accepts the finding, as `YYYY-MM-DD`."),
  VERIFY(
      "verify",
      ENTRIES,
      Scope.VERIFICATION,
      "The runs of `systems check --verify`. Include a broken configuration, to show that"
          + " tests can fail."),
  VERIFY_EXPECT(
      "verify.expect",
      STRING_OR_LIST.required(),
      Scope.VERIFICATION,
      "`valid`, or a list of the violations that the run is meant to cause: `%s`, or an adapter's own invariant. No other counts."
          .formatted(String.join("`, `", Symptom.builtIn().stream().map(Symptom::name).toList()))),
  VERIFY_SET("verify.set", MAP, Scope.VERIFICATION, "Values of settings."),
  VERIFY_WORKLOAD(
      "verify.workload", STRING.orElse("register"), Scope.VERIFICATION, "The workload."),
  VERIFY_FAULTS(
      "verify.faults",
      STRING,
      Scope.VERIFICATION,
      "The kinds of faults, if not those of `faults`.");

  /// Where a field applies.
  public enum Scope {
    ALL,
    BUILDS,
    ADAPTERS,
    SERVERS,
    OPERATORS,
    CONTAINERS,
    JAVA_SERVERS,
    HUNTS,
    VERIFICATION
  }

  private final String path;

  // A record of immutable values.
  @SuppressWarnings("ImmutableEnumChecker")
  private final FieldType type;

  private final Scope scope;
  private final String description;

  Field(String path, FieldType type, Scope scope, String description) {
    this.path = path;
    this.type = type;
    this.scope = scope;
    this.description = description;
  }

  /// Returns the top-level fields of a file, with their defaults.
  static YamlFields readFile(Yaml yaml) {
    return read(yaml, withPrefix(""));
  }

  /// Returns the fields that are nested in a value of this field, with their defaults.
  YamlFields readNested(Yaml yaml) {
    return read(yaml, nested());
  }

  private static YamlFields read(Yaml yaml, List<Field> table) {
    Set<String> keys = table.stream().map(Field::key).collect(Collectors.toSet());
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

  public Scope scope() {
    return scope;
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
