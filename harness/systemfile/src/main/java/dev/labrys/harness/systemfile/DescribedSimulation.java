package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Settings;
import dev.labrys.harness.systemfile.artifacts.BuildMode;
import dev.labrys.harness.systemfile.artifacts.Memo;
import dev.labrys.harness.systemfile.settings.Setting;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.jvm.JavaCommand;
import dev.labrys.simulator.protocol.Adapter;
import dev.labrys.simulator.protocol.ChildPool;
import dev.labrys.simulator.protocol.InProcessJavaAdapter;
import dev.labrys.simulator.protocol.InProcessNativeAdapter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A system file's `simulate` command, with the values of its settings.
///
/// A hunt performs thousands of runs, so child processes are shared by all runs of a [Workspace].
///
/// @param perNode the settings that may have a value for each node
record DescribedSimulation(
    SystemFile file,
    Settings values,
    List<String> perNode,
    Builds builds,
    Memo<Command, Adapter> adapters)
    implements SimulatedSystem {

  /// Lets a hunt of a minute confirm a hang, which takes two attempts.
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(15);

  record Command(List<String> words, Map<String, String> environment) {
    /// Returns the library that stands in for the program. It can't take arguments.
    Optional<Path> sharedLibrary() {
      return Optional.of(Path.of(words.getFirst() + ".so"))
          .filter(file -> words.size() == 1 && file.isAbsolute() && Files.isRegularFile(file));
    }

    /// Returns the command if it starts Labrys's own JDK, without an option that affects the
    /// program.
    Optional<JavaCommand> java() {
      if (!words.getFirst().equals(System.getProperty("java.home") + "/bin/java")) {
        return Optional.empty();
      }
      try {
        return Optional.of(parse()).filter(command -> command.options().isEmpty());
      } catch (IOException _) {
        // It has an option that only a JVM of its own can honor.
        return Optional.empty();
      }
    }

    private JavaCommand parse() throws IOException {
      return JavaCommand.parse(words.stream().filter(word -> !isEmptyArgumentFile(word)).toList());
    }

    private static boolean isEmptyArgumentFile(String word) {
      return word.startsWith("@") && new File(word.substring(1)).length() == 0;
    }

    /// Loads the adapter into this process.
    Adapter load() throws IOException {
      Optional<JavaCommand> java = java();
      return java.isPresent()
          ? new InProcessJavaAdapter(java.get().classPath(), java.get().arguments())
          : new InProcessNativeAdapter(sharedLibrary().orElseThrow());
    }
  }

  /// Gives each node its own settings, and keeps a panic in the adapter from being reported as a
  /// bug in its library.
  private record LibraryNodes(
      Nodes nodes, List<String> perNode, Optional<SimulationFields.AdapterFunctions> adapter)
      implements Nodes {
    @Override
    public void step(int node, long nowNanos, Input input, Consumer<Output> outputs) {
      nodes.step(
          node,
          nowNanos,
          input instanceof Input.Start start ? withOwnSettings(node, start) : input,
          output -> outputs.accept(output instanceof Output.Crash crash ? blame(crash) : output));
    }

    @Override
    public void breakAtNextStep(int node, Consumer<Debuggee> pause) {
      nodes.breakAtNextStep(node, pause);
    }

    private Input withOwnSettings(int node, Input.Start start) {
      Map<String, String> own = new TreeMap<>(start.settings());
      for (String name : perNode) {
        own.computeIfPresent(
            name,
            (_, all) -> {
              List<String> each = Setting.valuesByNode(all);
              return each.get((node - 1) % each.size());
            });
      }
      return new Input.Start(node, start.seed(), start.members(), own, start.files());
    }

    private Output blame(Output.Crash crash) {
      return adapter.filter(functions -> functions.raised(crash)).isPresent()
          ? new Output.Abort("its own code crashed, not the library: " + crash.reason())
          : crash;
    }

    @Override
    public void close() {
      nodes.close();
    }
  }

  @Override
  public Set<Feature> features() throws IOException {
    return adapter().features();
  }

  @Override
  public Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>(values.values());
    file.fixesForNodes(values).ifPresent(fixes -> settings.put(EnabledFixes.SETTING, fixes));
    return settings;
  }

  @Override
  public List<String> rejectedPatches() throws IOException {
    return builds.rejectedPatches(file, values);
  }

  @Override
  public Nodes open() throws IOException {
    return new LibraryNodes(adapter().open(), perNode, file.simulation().adapterFunctions());
  }

  @Override
  public void stopIdleProcesses() throws IOException {
    if (values.isTrue(COVERAGE_SETTING)) {
      adapter().disconnect();
    } else {
      adapter().close();
    }
  }

  @Override
  public boolean supportsCoverage() {
    return file.preparation().coverage().isPresent();
  }

  @Override
  public String writeCoverage(Path folder) throws IOException {
    stopIdleProcesses();
    return file.preparation()
        .coverage()
        .orElseThrow()
        .writeReport(builds.get(file, values), folder);
  }

  @Override
  public Optional<Loading> loading() throws IOException {
    if (values.isTrue(COVERAGE_SETTING)) {
      return Optional.empty();
    }
    Command command = command();
    // A library in any other folder could be left from an earlier version of the program.
    Path build = Path.of(Template.fillText("{build}", builds.get(file, values)));
    return command
        .sharedLibrary()
        .filter(library -> library.startsWith(build))
        .map(_ -> Map.<String, String>of())
        .or(() -> command.java().map(JavaCommand::properties))
        .map(properties -> new Loading(command.environment(), properties));
  }

  private Adapter adapter() throws IOException {
    Command command = command();
    return adapters.get(
        command,
        () ->
            builds.areBorrowed()
                ? command.load()
                : new ChildPool(instrument(command), command.environment(), STEP_TIMEOUT));
  }

  /// Returns the words of a command. Other languages than Java are instrumented by their build.
  private List<String> instrument(Command command) throws IOException {
    String program = command.words().getFirst();
    return builds.mode() instanceof BuildMode.Profile && JavaCommand.isJava(program)
        ? builds.instrument(command.parse(), file, values).unverified(program)
        : command.words();
  }

  private Command command() throws IOException {
    Map<String, List<String>> placeholders = builds.get(file, values);
    Map<String, String> environment = new TreeMap<>();
    file.environment().forEach((name, value) -> environment.put(name, value.text(placeholders)));
    builds.mode().addNodeVariables(environment);
    return new Command(file.simulation().simulate().orElseThrow().fill(placeholders), environment);
  }
}
