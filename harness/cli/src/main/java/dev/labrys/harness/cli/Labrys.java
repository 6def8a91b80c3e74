package dev.labrys.harness.cli;

import dev.labrys.checker.model.NameSuggestions;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ShutdownCleanup;
import dev.labrys.harness.cli.history.CheckCommand;
import dev.labrys.harness.cli.history.ConvertCommand;
import dev.labrys.harness.cli.machine.CleanCommand;
import dev.labrys.harness.cli.machine.DoctorCommand;
import dev.labrys.harness.cli.output.VerboseOption;
import dev.labrys.harness.cli.run.CheckSystemCommand;
import dev.labrys.harness.cli.run.HuntCommand;
import dev.labrys.harness.cli.run.KeepCommand;
import dev.labrys.harness.cli.run.MitLabCommand;
import dev.labrys.harness.cli.run.OpenCommand;
import dev.labrys.harness.cli.run.ReplayCommand;
import dev.labrys.harness.cli.run.ReproCommand;
import dev.labrys.harness.cli.run.RunCommand;
import dev.labrys.harness.cli.run.ShrinkCommand;
import dev.labrys.harness.cli.run.SleepStallCommand;
import dev.labrys.harness.cli.run.SurviveCommand;
import dev.labrys.harness.cli.run.SystemsCommand;
import dev.labrys.harness.cli.scaffold.NewSystemCommand;
import dev.labrys.harness.cli.suite.MergeCommand;
import dev.labrys.harness.cli.suite.SuiteAcceptCommand;
import dev.labrys.harness.cli.suite.SuiteCommand;
import dev.labrys.harness.cli.suite.SuiteInitCommand;
import dev.labrys.harness.cli.suite.SuiteRunCommand;
import dev.labrys.harness.cli.suite.SuiteWhyCommand;
import dev.labrys.harness.cli.terminal.DurationArgument;
import dev.labrys.harness.cli.terminal.EnumArgument;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.cli.terminal.TerminalEscaper;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Watchdog;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.TerminalLayout;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/// The entry point of the `labrys` command.
@Command(
    name = "labrys",
    header = "Test Raft implementations for correctness under faults.",
    description = {
      "Labrys runs clients against a cluster while it injects faults. It then checks that the"
          + " history of their requests is linearizable and that the cluster recovered, and"
          + " explains each violation. Nodes run in a deterministic simulator, as processes or in"
          + " containers. It also checks histories from other tools, such as Jepsen.",
          "",
      "To test your own code, connect it with 'systems new', and search for bugs with 'hunt'."
              + " Then 'replay' a failing run to debug it, and 'keep' it as a regression test.",
          "",
      "Run 'labrys COMMAND --help' for the options of a command. Times need a unit, as in 500ms or"
              + " 2m. LABRYS_DEBUG=1 prints the stack traces of errors, LABRYS_VERBOSE=1 acts like"
              + " --verbose, and NO_COLOR=1 disables color."
    },
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {
      "  # Find a planted bug in the built-in Raft implementation",
      "  labrys hunt --set mutant=commits-old-terms --fail-fast",
      "",
      "  # Connect the Raft library in this directory to the simulator",
      "  labrys systems new labrys --simulated",
      "",
      "  # Search etcd for violations with randomized runs",
      "  labrys hunt etcd --time 10m",
      "",
      "  # Check a recorded history",
      "  labrys check history.edn --model cas-register"
    })
public final class Labrys {
  private static final Duration EXIT_GRACE = Duration.ofSeconds(2);

  /// The commands that describe all others.
  private static final Set<String> DESCRIBE_ALL = Set.of("completion", "manual");

  /// The names that other tools have for our options.
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "for",
          "time",
          "duration",
          "time",
          "budget",
          "time",
          "known",
          "ignore",
          "nemesis",
          "faults",
          "concurrency",
          "clients");

  // Read by picocli only.
  @SuppressWarnings("UnusedVariable")
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show the help: one screen with -h, and all of it with --help.")
  private boolean help;

  // Read by picocli only.
  @SuppressWarnings("UnusedVariable")
  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version and exit.")
  private boolean version;

  private final Terminal terminal;
  private final Drivers drivers = new Drivers();

  Labrys(Terminal terminal) {
    this.terminal = terminal;
  }

  public static void main(String... arguments) {
    if (arguments.length == 1 && arguments[0].equals("--version")) {
      // Fast path: skips the startup cost of the command-line parser.
      System.out.println(versionLine());
      return;
    }
    // Keep the output independent of the locale.
    Locale.setDefault(Locale.ROOT);
    Terminal terminal = Terminal.ofProcess();
    if (terminal.showsProgress()) {
      terminal.captureSystemErr();
    }
    AtomicInteger exitCode = new AtomicInteger(ExitCode.TERMINATED);
    AtomicBoolean hasHung = new AtomicBoolean();
    ShutdownCleanup.registerGracefulShutdown(terminal::interrupt, exitCode::get);
    Watchdog.setBlockedHandler(folder -> {
      hasHung.set(true);
      Thread.ofPlatform()
          .daemon()
          .name("blocked")
          .start(() -> exitAfterHang(terminal, folder, exitCode));
    });
    StuckTestMonitor.start(problem -> {
      exitCode.set(ExitCode.INCONCLUSIVE.code());
      terminal.warn("labrys: %s%n".formatted(problem));
      System.exit(exitCode.get());
    });
    int code = run(terminal, arguments);
    terminal.onInterrupt(() -> {});
    boolean isFalsePass = hasHung.get() && code == ExitCode.SUCCESS.code();
    exitCode.set(isFalsePass ? ExitCode.INCONCLUSIVE.code() : code);
    System.exit(exitCode.get());
  }

  /// Exits after a run has hung. The command gets a short grace period to print its results and set
  /// its own exit code.
  private static void exitAfterHang(Terminal terminal, RunFolder folder, AtomicInteger exitCode) {
    exitCode.compareAndSet(ExitCode.TERMINATED, ExitCode.INCONCLUSIVE.code());
    terminal.warn(
        "labrys: exiting because a run is blocked (see %s); run `labrys clean` to clean up%n"
            .formatted(folder.threadDump()));
    terminal.interrupt();
    Await.sleep(EXIT_GRACE);
    System.exit(exitCode.get());
  }

  /// Runs one command and returns its exit code.
  public static int run(Terminal terminal, String... arguments) {
    Labrys labrys = new Labrys(terminal);
    CommandLine commandLine = labrys.commandLine(arguments.length == 0 ? "" : arguments[0]);
    try (labrys.drivers) {
      return commandLine.execute(arguments);
    } catch (StackOverflowError | OutOfMemoryError e) {
      return labrys.report(e);
    } finally {
      terminal.flush();
    }
  }

  CommandLine commandLine() {
    return commandLine("");
  }

  /// Returns the parser. If `first` names a command, it has only that one, because each takes tens
  /// of milliseconds to set up.
  private CommandLine commandLine(String first) {
    CommandLine commandLine = new CommandLine(this);
    Map<String, Supplier<Object>> commands = commands();
    if (commands.containsKey(first) && !DESCRIBE_ALL.contains(first)) {
      commands.keySet().retainAll(Set.of(first));
    }
    commands.forEach((name, command) -> commandLine.addSubcommand(name, command.get()));
    Stream.of("run", "replay", "hunt")
        .map(commandLine.getSubcommands()::get)
        .filter(Objects::nonNull)
        .forEach(command -> command.addMixin("verbose", new VerboseOption(terminal)));
    commandLine.getCommandSpec().versionProvider(() -> new String[] {versionLine()});
    commandLine.setUsageHelpWidth(helpWidth());
    commandLine
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    commandLine.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
    commandLine.setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8));
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setParameterExceptionHandler((error, _) -> reportUsage(error));
    commandLine.setExecutionExceptionHandler((error, _, _) -> report(error));
    commandLine.setExecutionStrategy(this::execute);
    configure(commandLine);
    return commandLine;
  }

  private Map<String, Supplier<Object>> commands() {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("run", () -> new RunCommand(terminal, drivers));
    commands.put("replay", () -> new ReplayCommand(terminal, drivers));
    commands.put("hunt", () -> new HuntCommand(terminal, drivers));
    commands.put("survive", () -> new SurviveCommand(terminal, drivers));
    commands.put("open", () -> new OpenCommand(terminal));
    commands.put("merge", () -> new MergeCommand(terminal));
    commands.put("keep", () -> new KeepCommand(terminal, drivers));
    commands.put("lab", () -> new MitLabCommand(terminal));
    commands.put("shrink", () -> new ShrinkCommand(terminal, drivers));
    commands.put(
        "suite",
        () ->
            new CommandLine(new SuiteCommand())
                .addSubcommand(new SuiteInitCommand(terminal))
                .addSubcommand(new SuiteRunCommand(terminal, drivers))
                .addSubcommand(new SuiteWhyCommand(terminal))
                .addSubcommand(new SuiteAcceptCommand(terminal)));
    commands.put("check", () -> new CheckCommand(terminal));
    commands.put("convert", () -> new ConvertCommand(terminal));
    commands.put(
        "repro",
        () ->
            new CommandLine(new ReproCommand())
                .addSubcommand(new SleepStallCommand(terminal, drivers)));
    commands.put(
        "systems",
        () ->
            new CommandLine(new SystemsCommand(terminal, drivers))
                .addSubcommand(new NewSystemCommand(terminal))
                .addSubcommand(new CheckSystemCommand(terminal, drivers)));
    commands.put("doctor", () -> new DoctorCommand(terminal));
    commands.put("clean", () -> new CleanCommand(terminal, drivers));
    commands.put("completion", () -> new CompletionCommand(terminal));
    commands.put("manual", () -> new ManualCommand(terminal));
    return commands;
  }

  /// Sets the argument parsers and the help sections that `command` and its subcommands share.
  private void configure(CommandLine command) {
    command.registerConverter(Duration.class, new DurationArgument());
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (option.type().isEnum()) {
        EnumArgument.register(command, option.type());
      }
    }
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    // Unlike picocli, this keeps the columns of tables, and does not break the examples.
    command
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_DESCRIPTION,
            _ -> wrapped(String.join("\n", usage.description())).toString());
    command
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_FOOTER, _ -> String.join("\n", usage.footer()).indent(0));
    usage
        .abbreviateSynopsis(true)
        .descriptionHeading(usage.description().length == 0 ? "" : "%n")
        .parameterListHeading("%nArguments:%n")
        .optionListHeading("%nOptions:%n")
        .exitCodeListHeading("%nExit codes:%n")
        .exitCodeList(exitCodes())
        .footerHeading(usage.footer().length == 0 ? "" : "%nExamples:%n");
    command.getSubcommands().values().forEach(this::configure);
  }

  private static Map<String, String> exitCodes() {
    Map<String, String> codes = new LinkedHashMap<>();
    for (ExitCode code : ExitCode.byCode()) {
      codes.put(Integer.toString(code.code()), code.meaning());
    }
    codes.put(
        Integer.toString(ExitCode.INTERRUPTED),
        "interrupted by SIGINT; partial results are printed if they are ready in 7 s");
    codes.put(
        Integer.toString(ExitCode.TERMINATED),
        "terminated by SIGTERM; partial results are printed if they are ready in 7 s");
    return codes;
  }

  /// Runs the selected command. One that only groups subcommands is a usage error, unless help was
  /// requested.
  private int execute(ParseResult parsed) {
    CommandLine command = parsed.asCommandLineList().getLast();
    if (command.isUsageHelpRequested() && !parsed.expandedArgs().contains("--help")) {
      terminal.print(wrapped(ShortHelp.of(command)));
      return ExitCode.SUCCESS.code();
    }
    Integer helpCode = CommandLine.executeHelpRequest(parsed);
    if (helpCode != null) {
      return helpCode;
    }
    if (command.getCommand() instanceof Callable<?>) {
      rejectRepeatedOptions(command);
      return new CommandLine.RunLast().execute(parsed);
    }
    String kind =
        command.getCommandSpec().usageMessage().synopsisSubcommandLabel().toLowerCase(Locale.ROOT);
    Set<String> names = command.getHelp().subcommands().keySet();
    throw new ParameterException(
        command,
        "missing %s; expected%s: %s"
            .formatted(kind, names.size() == 1 ? "" : " one of", String.join(", ", names)));
  }

  /// If an option of a group is repeated, picocli starts a new group, and drops all earlier options
  /// of that group.
  private static void rejectRepeatedOptions(CommandLine command) {
    Set<String> seen = new HashSet<>();
    for (OptionSpec option : command.getParseResult().matchedOptions()) {
      if (!option.isMultiValue() && !seen.add(option.longestName())) {
        throw new ParameterException(
            command, "option '%s' should be specified only once".formatted(option.longestName()));
      }
    }
  }

  private int reportUsage(ParameterException error) {
    CommandSpec command = error.getCommandLine().getCommandSpec();
    StringBuilder message =
        new StringBuilder("labrys: ").append(TerminalEscaper.line(reason(error)));
    if (error instanceof UnmatchedArgumentException unmatched) {
      suggestions(unmatched).stream()
          .limit(3)
          .forEach(
              suggestion -> message.append("\n  did you mean ").append(suggestion).append('?'));
    }
    message.append("\nRun '").append(command.qualifiedName()).append(" --help' for usage.\n");
    terminal.warn(message.toString());
    return ExitCode.USAGE.code();
  }

  private static List<String> suggestions(UnmatchedArgumentException error) {
    String word = error.getUnmatched().getFirst().split("=", 2)[0];
    CommandSpec command = error.getCommandLine().getCommandSpec();
    if (!word.startsWith("-")) {
      return NameSuggestions.similar(word, command.subcommands().keySet());
    }
    String name = word.replaceFirst("^-+", "");
    return NameSuggestions.similar(
            SYNONYMS.getOrDefault(name, name),
            command.options().stream().map(option -> option.longestName().substring(2)).toList())
        .stream()
        .sorted(
            Comparator.comparingInt(
                option -> Math.abs(option.length() - SYNONYMS.getOrDefault(name, name).length())))
        .limit(1)
        .map(option -> "--" + option)
        .toList();
  }

  private TerminalLayout wrapped(String help) {
    return new TerminalLayout(new TerminalLayout.Style(helpWidth(), false, false)).text(help);
  }

  private int helpWidth() {
    return Math.clamp(terminal.style().width(), 60, 100);
  }

  private static String reason(ParameterException error) {
    if (error instanceof UnmatchedArgumentException unmatched) {
      String first = unmatched.getUnmatched().getFirst();
      boolean isRoot = error.getCommandLine().getParent() == null;
      return isRoot && !first.startsWith("-")
          ? "unknown command '%s'".formatted(first)
          : "unexpected argument '%s'".formatted(first);
    }
    return ErrorDiagnosis.messageOf(error);
  }

  private int report(Throwable error) {
    ErrorDiagnosis diagnosis = ErrorDiagnosis.of(error);
    terminal.warn("labrys: " + diagnosis.message() + "\n");
    terminal.trace(diagnosis, error);
    return diagnosis.exitCode().code();
  }

  private static String versionLine() {
    return "labrys %s (Java %s)"
        .formatted(ExperimentFile.Versions.ofLabrys(), System.getProperty("java.version"));
  }
}
