package dev.labrys.cli.run;

import dev.labrys.cli.terminal.CommandFailure;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.experiment.spec.JsonFiles;
import dev.labrys.experiment.store.RunStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `labrys runs`: lists saved runs.
@Command(
    name = "runs",
    header = "List saved runs, or delete old ones.",
    description =
        "Prints one line per run, oldest first, with its verdict, workload, deployment,"
            + " system, seed, start time, size and folder.",
    footer = {
      "  # List the runs under runs/",
      "  labrys runs",
      "",
      "  # Delete all but the 20 most recent runs",
      "  labrys runs prune --keep 20"
    })
public final class RunsCommand implements Callable<Integer> {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  private final Terminal terminal;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory that holds the runs. Default: runs.")
  private String out = "runs";

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  public RunsCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    List<RunStore.Summary> runs = new RunStore(terminal.folder(out)).list();
    if (json) {
      for (RunStore.Summary run : runs) {
        terminal.printAsIs(JsonFiles.line(JsonRow.of(run)));
      }
      return ExitCode.SUCCESS.code();
    }
    if (runs.isEmpty()) {
      terminal.print("no runs in %s; use 'labrys run' to create one%n".formatted(out));
    }
    runs.forEach(run -> terminal.print(line(run)));
    return ExitCode.SUCCESS.code();
  }

  /// A line of the JSON output.
  record JsonRow(
      String folder,
      String verdict,
      String system,
      String workload,
      String deployment,
      String faults,
      String seed,
      String began,
      long bytes) {
    private static JsonRow of(RunStore.Summary run) {
      return new JsonRow(
          run.folder().path().toString(),
          run.verdict(),
          run.system(),
          run.workload(),
          run.deployment(),
          run.faults(),
          run.seed(),
          run.began().toString(),
          run.bytes());
    }
  }

  private static String line(RunStore.Summary run) {
    return String.format(
        Locale.ROOT,
        "%-12s %-14s %-11s %-11s %10s %s %8.1f MB  %s%n",
        run.verdict(),
        run.workload(),
        run.deployment(),
        run.system(),
        run.seed(),
        TIME.format(run.began()),
        run.bytes() / 1e6,
        run.folder().name());
  }

  /// `labrys runs prune`: deletes saved runs.
  @Command(
      name = "prune",
      header = "Delete saved runs.",
      description =
          "Deletes the runs that match all of the given options. Either --keep or"
              + " --older-than is required. Runs in progress are never deleted.",
      footer = {
        "  # Delete valid runs that are more than a week old",
        "  labrys runs prune --older-than 168h --valid"
      })
  public static final class Prune implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
        names = {"-o", "--out"},
        paramLabel = "DIR",
        description = "Directory that holds the runs. Default: runs.")
    private String out = "runs";

    @Option(names = "--keep", paramLabel = "N", description = "Keep the N most recent runs.")
    private @Nullable Integer keep;

    @Option(
        names = "--older-than",
        paramLabel = "TIME",
        description = "Delete only runs older than this, such as 30m or 24h.")
    private @Nullable Duration olderThan;

    @Option(names = "--valid", description = "Delete only runs whose verdict is valid.")
    private boolean valid;

    @Option(names = "--dry-run", description = "List the runs without deleting them.")
    private boolean dryRun;

    public Prune(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
      if (keep == null && olderThan == null) {
        throw CommandFailure.usage("either --keep N or --older-than TIME is required");
      }
      if (keep != null && keep < 0) {
        throw CommandFailure.usage("--keep must not be negative: " + keep);
      }
      List<RunStore.Summary> runs = new RunStore(terminal.folder(out)).list();
      int last = keep == null ? runs.size() : Math.max(0, runs.size() - keep);
      Instant end = olderThan == null ? Instant.MAX : Instant.now().minus(olderThan);
      int removed = 0;
      for (RunStore.Summary run : runs.subList(0, last)) {
        boolean matches = run.began().isBefore(end) && (!valid || run.verdict().equals("valid"));
        if (matches && !run.isInProgress()) {
          if (!dryRun) {
            RunStore.delete(run.folder());
          }
          removed++;
          terminal.print(line(run));
        }
      }
      terminal.print(
          "%d of %d runs %s%n"
              .formatted(removed, runs.size(), dryRun ? "would be removed" : "removed"));
      return ExitCode.SUCCESS.code();
    }
  }
}
