package dev.labrys.harness.cli.history;

import dev.labrys.checker.Algorithm;
import dev.labrys.checker.LinearizabilityChecker;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.model.ModelDescription;
import dev.labrys.checker.model.Models;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.cli.output.FileVerdict;
import dev.labrys.harness.cli.output.HtmlPages;
import dev.labrys.harness.cli.output.JsonOutput;
import dev.labrys.harness.cli.output.TextOutput;
import dev.labrys.harness.cli.output.VerdictCounts;
import dev.labrys.harness.cli.output.VerdictOutput;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.HistoryFiles;
import dev.labrys.harness.cli.terminal.LatestRun;
import dev.labrys.harness.cli.terminal.ProgressLine;
import dev.labrys.harness.cli.terminal.SizeArgument;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.history.io.ReadOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `labrys check`: checks histories against a model.
@Command(
    name = "check",
    header = "Check recorded histories for linearizability or isolation.",
    description = {
      "Checks each history against a model: the sequential specification of an object such as"
          + " a register or a queue. The formats of 'labrys convert' are detected. For a"
          + " single history, prints the verdict with an explanation. For several, prints"
          + " one line each and exits with the code of the worst result. From worst to best,"
          + " the results are invalid, error, inconclusive and valid.",
      "",
      "For transactions of the model list-append, prints which levels hold, and a witness if"
          + " the one of --level does not. Histories of Elle and elle-cli are read as they are.",
      "",
      "Given a run directory, repeats all checks of that run and rewrites its verdict"
          + " and report. This also works if the run was killed. Given a directory of runs,"
          + " checks each of them."
    },
    footer = {
      "  # Check a history and explain the verdict",
      "  labrys check run.jsonl --model cas-register",
      "",
      "  # Also write a self-contained HTML visualization",
      "  labrys check run.jsonl -m register --html run.html",
      "",
      "  # Check all histories in a directory",
      "  labrys check histories/ -m kv --time 10s",
      "",
      "  # Check a Jepsen history that uses independent keys",
      "  labrys check store/history.edn --model kv --keys tuple",
      "",
      "  # Check the transactions of an Elle history",
      "  labrys check history.json --level snapshot-isolation",
      "",
      "  # Check a saved run again",
      "  labrys check runs/20261121T101500-mixed",
      "",
      "  # Use the result in a script",
      "  labrys check *.jsonl -m kv --json | jq .totals",
      "  zcat run.edn.gz | labrys check - -m set && echo valid"
    })
public final class CheckCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Parameters(
      arity = "0..*",
      paramLabel = "FILE",
      description =
          "History files, run directories, - for standard input, or directories to search for"
              + " *.jsonl, *.json, *.edn, *.log and *.txt files, with or without .gz. Default: the"
              + " latest run.")
  private List<String> files = List.of();

  @Option(
      names = {"-m", "--model"},
      paramLabel = "MODEL",
      description =
          "Model to check against; see the list above. Required except for run directories, and"
              + " with --level.")
  private @Nullable String model;

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      description =
          "Level that must hold. For transactions: read-committed, snapshot-isolation or"
              + " serializable, each also with the prefix strong-session- for the order of"
              + " processes, or strong- for real time. For registers with unique values:"
              + " sequential. Default: linearizability, which for transactions is"
              + " strict-serializable.")
  private @Nullable String level;

  @Option(
      names = "--keys",
      paramLabel = "WHERE",
      description =
          "Where to find each operation's key: 'field' (a key field), 'tuple' (values are"
              + " [key value] pairs), 'none' (all operations apply to one object) or 'auto'."
              + " 'auto' means 'tuple' if the model is kv, kv-append or kv-string and no"
              + " operation has a key field, and 'field' otherwise. Default: ${DEFAULT-VALUE}.",
      defaultValue = "auto")
  private KeyRule keys = KeyRule.AUTO;

  @Option(
      names = "--json",
      description = "Print JSON: one document for all histories, or one for each run.")
  private boolean json;

  @Option(
      names = "--trust",
      description = "Trust a run from someone else, whose workload and check are Java code.")
  private boolean trust;

  @Option(
      names = "--html",
      paramLabel = "OUT",
      description =
          "Also write an HTML visualization. OUT is a file for one history, or a"
              + " directory for several.")
  private @Nullable String html;

  @Option(
      names = {"-t", "--time"},
      paramLabel = "TIME",
      description =
          "Time limit per history, such as 500ms, 30s or 2m. If it is exceeded, the"
              + " verdict is inconclusive. Default: ${DEFAULT-VALUE}.",
      defaultValue = "1m")
  private Duration timeout = Duration.ZERO;

  @Option(
      names = "--memory",
      hidden = true,
      paramLabel = "SIZE",
      converter = SizeArgument.class,
      description =
          "Memory limit for the search, such as 512M or 2G. If it is exceeded, the"
              + " verdict is inconclusive. Default: a quarter of the JVM heap.")
  private @Nullable Long memoryBytes;

  @Option(
      names = {"-a", "--algorithm"},
      hidden = true,
      paramLabel = "NAME",
      description =
          "Algorithm to use: 'auto'; 'generic' for the general-purpose searches only;"
              + " 'depth-first' or 'frontier' for one particular search; or 'specialized' for"
              + " model-specific algorithms only. Default: ${DEFAULT-VALUE}.",
      defaultValue = "auto")
  private Algorithm algorithm = Algorithm.AUTO;

  @Option(
      names = "--threads",
      hidden = true,
      paramLabel = "N",
      description = "Number of keys to check in parallel. Default: the number of CPUs.")
  private @Nullable Integer threads;

  @Option(
      names = {"-v", "--verbose"},
      description = "Explain every verdict, even when checking several histories.")
  private boolean explain;

  public CheckCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  /// Appends the models and their functions to the help.
  @Spec
  void describeModels(CommandSpec spec) {
    List<String> lines = new ArrayList<>(List.of(spec.usageMessage().description()));
    lines.addAll(List.of("", "Models, with the input → output of their functions:"));
    for (ModelDescription each : Models.descriptions()) {
      lines.add("  %-16s  %s".formatted(each.name(), each.summary()));
      each.functions().forEach(function -> lines.add(" ".repeat(21) + function));
    }
    spec.usageMessage().description(lines.toArray(String[]::new));
  }

  @Override
  public Integer call() throws IOException {
    if (explain) {
      terminal.setVerbose();
    }
    if (files.isEmpty() && (model != null || level != null)) {
      throw CommandFailure.usage(
          (model == null ? "--level" : "--model") + " needs the FILE of a history");
    }
    Optional<Level> required = Optional.ofNullable(level).map(this::requireLevel);
    if (files.isEmpty()) {
      files = List.of(LatestRun.any(terminal));
    }
    SearchBudget budget = budget();
    SavedRunChecker runs = new SavedRunChecker(terminal, budget, json, explain, trust);
    List<String> runFolders = model == null ? runs.runs(files) : List.of();
    if (!runFolders.isEmpty()) {
      return runs.check(runFolders).code();
    }
    ModelChoice models = new ModelChoice(model, keys);
    HistoryFiles histories = HistoryFiles.of(terminal, files);

    FileChecker judge =
        new FileChecker(
            new HistoryInput(terminal, ReadOptions.standard()),
            models,
            keys,
            chosen -> LinearizabilityChecker.of(chosen).within(budget).using(algorithm),
            required,
            budget);
    VerdictCounts tally = new VerdictCounts();
    InterruptSafeVerdictOutput output =
        new InterruptSafeVerdictOutput(output(histories, tally), tally);
    ProgressLine progress = new ProgressLine(terminal, histories.names().size());
    terminal.onInterrupt(() -> {
      progress.clear();
      output.end(VerdictOutput.Ending.INTERRUPTED);
    });
    HtmlPages pages = html == null ? null : HtmlPages.in(terminal, html, histories);
    int done = 0;
    for (String name : histories.names()) {
      progress.show(done++, name);
      FileVerdict verdict = judge.check(name);
      progress.clear();
      output.add(verdict);
      if (pages != null) {
        pages.add(verdict, tally);
      }
      if (verdict instanceof FileVerdict.Failed failed) {
        terminal.trace(failed.diagnosis(), failed.error());
      }
    }
    output.end(VerdictOutput.Ending.COMPLETE);
    return tally.exitCode().code();
  }

  /// Parses a level, and selects the model that it is defined for.
  private Level requireLevel(String name) {
    Level parsed;
    try {
      parsed = Level.parse(name);
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(e);
    }
    String fitting = parsed == Level.SEQUENTIAL ? "register" : "list-append";
    if (model != null && !model.equals(fitting)) {
      throw CommandFailure.usage(
          "--level %s applies only to histories of the model %s; omit it to check one of %s for linearizability"
              .formatted(parsed, fitting, model));
    }
    model = fitting;
    return parsed;
  }

  private VerdictOutput output(HistoryFiles histories, VerdictCounts tally) throws IOException {
    if (json) {
      return new JsonOutput(terminal, tally);
    }

    return new TextOutput(terminal, explain || !histories.isMultiple(), tally, histories);
  }

  private SearchBudget budget() {
    try {
      SearchBudget budget = SearchBudget.standard().withTimeout(timeout);
      budget = memoryBytes == null ? budget : budget.withMemoryBytes(memoryBytes);
      return threads == null ? budget : budget.withThreads(threads);
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(e);
    }
  }
}
