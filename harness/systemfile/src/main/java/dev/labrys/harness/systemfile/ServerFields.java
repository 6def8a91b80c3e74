package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Program;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.host.ShellWords;
import dev.labrys.cluster.keyvalue.http.HttpMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The fields of a system file about a server's ports, its first start, and how clients reach it.
/// [Field] describes them.
///
/// @param ports the names of further ports for peers
record ServerFields(
    List<String> ports,
    boolean clientsUsePeerPort,
    Start firstNode,
    Start otherNodes,
    HttpMapping http,
    Optional<Leader> leader,
    boolean answersStatus,
    boolean answersGroups) {
  private static final int MAX_PORTS = 16;

  /// What differs between the first node and the others.
  record Start(Optional<Template> init, Optional<Template> arguments) {
    /// Returns the whole command of a node, given that of `start`.
    List<String> command(List<String> start, Function<Template, List<String>> fill, String data) {
      List<String> command = new ArrayList<>();
      init.map(fill)
          .map(ShellWords::join)
          .ifPresent(line -> command.addAll(List.of("/bin/sh", "-c", initScript(line), data)));
      command.addAll(start);
      arguments.map(fill).ifPresent(command::addAll);
      return command;
    }
  }

  /// Where to look for a node's role.
  sealed interface Source {
    record Url(String port, String path) implements Source {}

    record Command(Template words) implements Source {}

    /// The output of the node.
    ///
    /// @param until is found in the lines that end a leadership
    record Log(String until) implements Source {}
  }

  /// The field `leader`.
  ///
  /// @param leads a regular expression with placeholders
  record Leader(Source source, String leads, Optional<Pattern> term, Optional<Pattern> group) {}

  /// Returns the names under `ports`, which the other fields need as placeholders.
  static List<String> portNames(YamlFields file, NodeRecipe.Addresses addresses) {
    List<String> names =
        file.items(
            Field.PORTS.key(),
            yaml -> {
              String name = YamlFields.text(yaml);
              if (!name.matches("[a-z][a-z0-9-]*") || Placeholder.isBuiltIn(name + "-port")) {
                throw yaml.error("port name '%s' is invalid or reserved".formatted(name));
              }
              if (addresses != NodeRecipe.Addresses.COMMON
                  && addresses != NodeRecipe.Addresses.IP) {
                throw yaml.error("'ports' requires 'addresses: common', or else 'ip'");
              }
              return name;
            });
    if (names.size() > MAX_PORTS || Set.copyOf(names).size() < names.size()) {
      throw file.required(Field.PORTS.key())
          .error("expected up to %d different names".formatted(MAX_PORTS));
    }
    return names;
  }

  static ServerFields parse(YamlFields file, TemplateParser templates) {
    Optional<Template> init =
        file.optional(Field.INIT.key(), yaml -> templates.parse(yaml, Field.START));
    Yaml clientPort = file.required(Field.CLIENT_PORT.key());
    ServerFields fields =
        new ServerFields(
            templates.ports(),
            switch (YamlFields.text(clientPort)) {
              case "own" -> false;
              case "peer" -> true;
              default -> throw clientPort.error("expected 'own' or 'peer'");
            },
            start(file, Field.FIRST_NODE, init, templates),
            start(file, Field.OTHER_NODES, init, templates),
            file.optional(Field.HTTP.key(), yaml -> HttpMapping.parse(yaml, templates.settings()))
                .orElse(HttpMapping.NONE),
            file.optional(
                Field.LEADER.key(), yaml -> leader(Field.LEADER.readNested(yaml), templates)),
            YamlFields.isTrue(file.required(Field.STATUS.key())),
            YamlFields.isTrue(file.required(Field.GROUP_STATUS.key())));
    if (fields.http.hasRequests()
        && Stream.of(Field.GATEWAY, Field.CLIENT)
            .map(Field::key)
            .anyMatch(file.fields()::containsKey)) {
      throw file.required(Field.HTTP.key())
          .error("'http' replaces 'gateway' and 'client': omit them");
    }
    if (fields.commands().findAny().isPresent()
        && templates.required(file, Field.START).words().getFirst().startsWith("-")) {
      throw file.required(Field.START.key())
          .error("with 'init', 'start' must begin with its program");
    }
    return fields;
  }

  private static Start start(
      YamlFields file, Field field, Optional<Template> init, TemplateParser templates) {
    Optional<YamlFields> own = file.optional(field.key(), Field.FIRST_NODE::readNested);
    Function<Field, Optional<Template>> command =
        nested ->
            own.flatMap(fields ->
                fields.optional(nested.key(), yaml -> templates.parse(yaml, Field.START)));
    return new Start(
        command.apply(Field.FIRST_NODE_INIT).or(() -> init),
        command.apply(Field.FIRST_NODE_ARGUMENTS));
  }

  private static Leader leader(YamlFields fields, TemplateParser templates) {
    List<Field> sources =
        Stream.of(Field.LEADER_URL, Field.LEADER_RUN, Field.LEADER_LOG)
            .filter(field -> fields.fields().containsKey(field.key()))
            .toList();
    if (sources.size() != 1) {
      throw fields.mapping().error("expected one of 'url', 'run' and 'log'");
    }
    Yaml value = fields.required(sources.getFirst().key());
    Source source =
        switch (sources.getFirst()) {
          case LEADER_URL -> url(value);
          case LEADER_RUN -> new Source.Command(templates.parse(value, Field.START));
          default -> new Source.Log(regex(fields.required(Field.LEADER_UNTIL.key()), templates));
        };
    return new Leader(
        source,
        regex(
            source instanceof Source.Log ? value : fields.required(Field.LEADER_IS.key()),
            templates),
        fields.optional(
            Field.LEADER_TERM.key(), yaml -> capturing(yaml, "the term, as in 'term (\\d+)'")),
        fields.optional(
            Field.LEADER_GROUP.key(),
            yaml -> {
              if (!(source instanceof Source.Log)) {
                throw yaml.error("'group' requires 'log'; otherwise set 'group-status'");
              }
              return capturing(yaml, "the name, as in 'shard (\\w+)'");
            }));
  }

  private static Pattern capturing(Yaml yaml, String subject) {
    Pattern pattern = YamlFields.parse(yaml, Pattern::compile);
    if (pattern.matcher("").groupCount() == 0) {
      throw yaml.error("expected a group around " + subject);
    }
    return pattern;
  }

  private static Source url(Yaml yaml) {
    Matcher url = Pattern.compile("(\\{admin})?(/\\S*)").matcher(YamlFields.text(yaml));
    if (!url.matches()) {
      throw yaml.error("expected a path on the client port, such as /status, or '{admin}/status'");
    }
    return new Source.Url(
        url.group(1) == null ? Program.CLIENT_PORT : Program.ADMIN_PORT, url.group(2));
  }

  /// Checks a regular expression that may have the placeholders of `start`.
  private static String regex(Yaml yaml, TemplateParser templates) {
    Template template = templates.parse(new Yaml.Sequence(yaml.line(), List.of(yaml)), Field.START);
    Pattern _ = YamlFields.parse(yaml, _ -> Pattern.compile(template.text(Map.of())));
    return YamlFields.text(yaml);
  }

  /// Returns a script that runs `init` unless the data directory has data, and then becomes the
  /// server. A marker shows that `init` was interrupted, so that the server is never blamed for a
  /// half-made directory.
  private static String initScript(String init) {
    return """
    if [ -e "$0/.labrys-init" ] || [ -z "$(ls -A "$0")" ]; then
      echo "labrys: running 'init'"
      : >"$0/.labrys-init" && sync -f "$0" &&
        find "$0" -mindepth 1 ! -name .labrys-init -delete && %s &&
        sync -f "$0" && rm "$0/.labrys-init" && sync -f "$0" ||
        { echo "labrys: 'init' has failed with code $?" >&2; exit 1; }
      echo "labrys: running 'start'"
    fi
    exec "$@"\
    """
        .formatted(init);
  }

  /// Returns whether a node has a single status, as opposed to one for each group.
  boolean reportsStatus() {
    return answersStatus || (leader.isPresent() && !logsGroups());
  }

  boolean logsGroups() {
    return leader.flatMap(Leader::group).isPresent();
  }

  /// Returns the programs that run before the server.
  Stream<Template> commands() {
    return Stream.of(firstNode, otherNodes).flatMap(start -> start.init.stream());
  }

  /// Returns all templates that are filled in for a node.
  Stream<Template> nodeTemplates() {
    return Stream.of(
            commands(),
            Stream.of(firstNode, otherNodes).flatMap(start -> start.arguments.stream()),
            leader.stream()
                .flatMap(each ->
                    each.source instanceof Source.Command(Template words)
                        ? Stream.of(words)
                        : Stream.empty()))
        .flatMap(templates -> templates);
  }
}
