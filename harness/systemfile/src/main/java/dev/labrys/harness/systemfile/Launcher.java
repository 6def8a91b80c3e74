package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.harness.systemfile.access.HttpProxies;
import dev.labrys.harness.systemfile.artifacts.BuildCommands;
import dev.labrys.harness.systemfile.settings.SelectedReleases;
import dev.labrys.harness.systemfile.settings.Setting;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Provides each release of a server on this machine, and fills in the templates that start it.
///
/// @param settings the values of all settings
/// @param image the image from which the programs of the nodes come; empty if there is none
record Launcher(SystemFile file, Builds builds, Settings settings, String image) {
  static final String PROGRAM = "program";

  SelectedReleases releases() {
    return new SelectedReleases(settings);
  }

  /// Returns the release number, path or image that selects a release.
  String name(Release release) {
    return image.isEmpty() ? releases().version(release) : releases().image(release, image);
  }

  /// Checks the selected versions, without installing them.
  void check() {
    releases().requireOrder();
    for (Release release : releases().all()) {
      String version = name(release);
      String setting = releases().settingOf(release) + "=" + version;
      if (release != releases().initial() && isSame(version, name(release.other()))) {
        throw new InvalidInputException(
            setting + ": the nodes begin with that version; select another");
      }
      if (isLocal()) {
        checkProgram(setting, version);
      } else if (image.isEmpty() && release != releases().initial()) {
        throw new InvalidInputException(setting + " requires an image, or the field 'program'");
      }
    }
  }

  private void checkProgram(String setting, String version) {
    boolean canInstall = file.operator().install().isPresent();
    if (isExisting(version)) {
      if (!existing(version).endsWith(file.operator().program().orElseThrow())
          && !file.nodesUse(PROGRAM)) {
        throw new InvalidInputException(
            setting + " would have no effect: use {program} in the field 'start'");
      }
    } else if (!version.startsWith("{") && !(canInstall && SelectedReleases.isNumber(version))) {
      throw new InvalidInputException(
          "%s: expected %s'installed', or a path that begins with . or /"
              .formatted(setting, canInstall ? "a complete release number such as 1.2.3, " : ""));
    }
  }

  private boolean isSame(String first, String second) {
    try {
      return (isLocal() && isExisting(first) && isExisting(second))
          ? Files.isSameFile(existing(first), existing(second))
          : first.equals(second);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isExisting(String version) {
    return version.equals(SelectedReleases.INSTALLED) || version.startsWith("/");
  }

  private boolean isLocal() {
    return image.isEmpty() && file.operator().program().isPresent();
  }

  private Path existing(String version) {
    String program =
        version.equals(SelectedReleases.INSTALLED)
            ? file.operator().program().orElseThrow()
            : version;
    return ExternalCommand.find(program)
        .filter(Files::isRegularFile)
        .orElseThrow(() ->
            new SystemMissingException(
                "%s needs the program '%s', which was not found: install it, or select another with --set version="
                    .formatted(file.name(), program)));
  }

  /// Returns the cluster-wide placeholders of a release. The first call installs it.
  private Map<String, List<String>> values(Release release) throws IOException {
    Map<String, List<String>> values = builds.get(file, settings);
    List<String> version = values.getOrDefault(releases().settingOf(release), List.of(""));
    values.replace(SelectedReleases.VERSION, version);
    if (isLocal()) {
      Path program =
          SelectedReleases.isNumber(version.getFirst())
              ? builds.install(file, values)
              : existing(version.getFirst());
      values.put(PROGRAM, List.of(program.toString()));
    } else {
      file.operator().program().ifPresent(name -> values.put(PROGRAM, List.of(name)));
    }
    return values;
  }

  /// Returns all placeholders of a node, given those that are its own.
  Map<String, List<String>> values(NodeSetup setup, Map<String, List<String>> own) {
    try {
      // Installing a release during an upgrade would keep the node down.
      for (Release release : releases().all()) {
        values(release);
      }
      Map<String, List<String>> values = values(setup.release());
      values.putAll(own);
      if (!file.of(setup.node()).operator().templates().isEmpty()) {
        values.put("templates", List.of(setup.templates().toString()));
      }
      unset().forEach(name -> values.put(name, List.of()));
      for (Setting setting : file.settings().all()) {
        if (settings.has(setting.name())) {
          values.put(setting.name(), expand(setting, values));
        }
      }
      return values;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns what is known about a node that Labrys did not start. A command that needs more is
  /// refused, because an empty path could make it do harm.
  Map<String, List<String>> valuesOfExistingNode(Template template, NodeSetup setup) {
    Map<String, List<String>> values = Template.values(settings);
    values.put("id", List.of(setup.node().name()));
    values.put("number", List.of(Integer.toString(setup.nodes().indexOf(setup.node()) + 1)));
    values.put("role", List.of(file.roles().nameOf(setup.node())));
    Template.put(values, Program.CLIENT_PORT, setup.direct(Program.CLIENT_PORT));
    file.operator().program().ifPresent(name -> values.put(PROGRAM, List.of(name)));
    if (template.has("data")) {
      values.put("data", List.of(setup.data().toString()));
    }
    for (String name : template.placeholders()) {
      InvalidInputException.require(
          values.containsKey(name) || name.equals(OperatorFields.PID),
          "{%s} is not known for an existing cluster".formatted(name));
    }
    return values;
  }

  /// Returns the entry of `node` in a list of members.
  String member(NodeSetup setup, NodeId node) {
    return file.of(node).server().memberFormat().text(memberValues(setup, node));
  }

  /// Returns the address at which the node of `setup` reaches `node`.
  Address dial(NodeSetup setup, NodeId node) {
    if (file.server().addresses() == ServerFields.Addresses.HTTP_PROXY) {
      return HttpProxies.address(setup, node);
    }
    return node.equals(setup.node()) ? setup.listen(Program.PEER_PORT) : setup.peer(node);
  }

  Map<String, List<String>> memberValues(NodeSetup setup, NodeId node) {
    Map<String, List<String>> values = new HashMap<>();
    values.put("id", List.of(node.name()));
    values.put("role", List.of(file.roles().nameOf(node)));
    values.put("number", List.of(Integer.toString(setup.nodes().indexOf(node) + 1)));
    Template.put(values, "dial", dial(setup, node));
    for (String port : file.server().ports()) {
      values.put(port + "-port", List.of(Integer.toString(setup.advertised(node, port).port())));
    }
    return values;
  }

  private static List<String> expand(Setting setting, Map<String, List<String>> values) {
    String value = Objects.requireNonNull(values.get(setting.name())).getFirst();
    try {
      return switch (setting.type()) {
        case ARGUMENTS ->
            Template.split(value).stream().map(word -> Template.fillText(word, values)).toList();
        case FILE -> List.of(Template.fillText(Files.readString(Path.of(value)), values));
        case BOOLEAN, INTEGER, PER_NODE, DURATION, WORD, VERSION, TEXT -> List.of(value);
      };
    } catch (IOException e) {
      throw new InvalidInputException(
          "can't read %s=%s: %s".formatted(setting.name(), value, e), e);
    }
  }

  private List<String> unset() {
    return file.settings().names().stream().filter(name -> !settings.has(name)).toList();
  }

  /// Returns the launch of a node.
  ///
  /// @param isFirst whether it is the first node of its role
  /// @param arguments follow those of `start`
  /// @param variables precede those of `environment`
  Launch launch(
      NodeId node,
      Map<String, List<String>> values,
      boolean isFirst,
      List<String> arguments,
      Map<String, String> variables) {
    SystemFile role = file.of(node);

    List<String> unset = unset();
    SortedMap<String, String> environment = new TreeMap<>(variables);
    if (isLocal()) {
      Path folder = Path.of(Objects.requireNonNull(values.get(PROGRAM)).getFirst()).getParent();
      environment.put("PATH", folder + File.pathSeparator + System.getenv("PATH"));
    }
    role.environment()
        .forEach((name, value) -> {
          if (unset.stream().noneMatch(value::has)) {
            environment.put(name, value.text(values));
          }
        });
    Function<Template, List<String>> fill = template -> template.without(unset).fill(values);
    List<String> command =
        new ArrayList<>(
            role.server()
                .command(isFirst, fill, Objects.requireNonNull(values.get("data")).getFirst()));
    command.addAll(arguments);
    Map<String, String> files = new HashMap<>(role.operator().templates());
    files.replaceAll((_, text) -> Template.fillText(text, values));
    return new Launch(command, environment, file.readiness(node), files);
  }

  /// Returns the paths behind the placeholders that a node uses.
  private Set<Path> placeholderPaths() throws IOException {
    Map<String, List<String>> values = builds.get(file, settings);
    Template used =
        new Template(
            List.copyOf(settings.filter((name, _) -> file.nodesUse(name)).values().values()));
    Set<Path> paths = new TreeSet<>();
    Placeholder.Group.PATHS
        .placeholders()
        .flatMap(Placeholder::names)
        .filter(name -> file.nodesUse(name) || used.has(name))
        .flatMap(name -> values.getOrDefault(name, List.of()).stream())
        .flatMap(value -> Stream.of(value.split(File.pathSeparator, -1)))
        .forEach(path -> paths.add(Path.of(path)));
    paths.removeIf(path -> path.getNameCount() == 0 || !Files.exists(path));
    return paths;
  }

  /// Returns the [#placeholderPaths], and the server. A command that begins with a bare name, or
  /// with a program of the system's own directories, is expected on the host.
  Set<Path> installation() throws IOException {
    Set<Path> paths = placeholderPaths();
    for (Release release : releases().all()) {
      Map<String, List<String>> own = values(release);
      List<String> programs = new ArrayList<>(own.getOrDefault(PROGRAM, List.of()));
      for (SystemFile role : file.variants()) {
        String first = role.server().start().orElseThrow().fill(own).getFirst();
        if (first.startsWith("/") && !first.matches("(/usr)?/s?bin/.*")) {
          programs.add(first);
        }
      }
      for (String program : programs) {
        paths.addAll(PreparationFields.filesOf(Path.of(program)));
      }
    }
    return paths;
  }

  /// Returns the [#placeholderPaths] and, unless the nodes have an image, their installed programs.
  Set<Path> hostPaths() throws IOException {
    Set<Path> paths = placeholderPaths();
    Path build = Path.of(builds.get(file, settings).getOrDefault("build", List.of()).getFirst());
    if (image.isEmpty()) {
      for (Release release : releases().all()) {
        Map<String, List<String>> own = values(release);
        for (SystemFile role : file.variants()) {
          paths.addAll(
              file.preparation()
                  .installations(role.server().start().orElseThrow().fill(own).getFirst()));
        }
        if (isLocal()) {
          paths.addAll(
              file.preparation()
                  .installations(Objects.requireNonNull(own.get(PROGRAM)).getFirst()));
        }
      }
    } else if (paths.stream().anyMatch(path -> path.startsWith(build))) {
      // The user of the image must be able to read it.
      Files.setPosixFilePermissions(build, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    paths.removeIf(path -> path.getNameCount() == 0 || !Files.exists(path));
    return paths;
  }

  /// Returns the executable of the server in each release.
  List<Path> programs() throws IOException {
    List<Path> programs = new ArrayList<>();
    for (Release release : releases().all()) {
      Map<String, List<String>> values = values(release);
      ExternalCommand.find(
              values
                  .getOrDefault(PROGRAM, file.server().start().orElseThrow().fill(values))
                  .getFirst())
          .ifPresent(programs::add);
    }
    return programs;
  }

  /// Returns what the `version` command prints. It runs on this machine, so it says nothing about
  /// an image.
  Optional<String> printedVersion(Release release) {
    if (!image.isEmpty()) {
      return Optional.empty();
    }
    return file.server()
        .version()
        .map(command -> {
          try {
            String output =
                BuildCommands.run(
                    "the version command",
                    command.fill(values(release)),
                    Path.of("").toAbsolutePath());
            return output.lines().findFirst().orElse("");
          } catch (IOException | RuntimeException e) {
            return "unknown: " + e.getMessage();
          }
        });
  }

  /// Returns the number of a release: as it was selected, as it prints it, or as in the name of its
  /// image or file.
  String number(Release release) {
    String name = name(release);
    return SelectedReleases.isNumber(name)
        ? name
        : SelectedReleases.numberIn(
            printedVersion(release).orElse(name.substring(name.lastIndexOf('/') + 1)));
  }

  /// Returns the number of the initial release, if Labrys has installed it.
  Optional<String> installedNumber() {
    return Optional.of(name(releases().initial()))
        .filter(name -> isLocal() && SelectedReleases.isNumber(name));
  }
}
