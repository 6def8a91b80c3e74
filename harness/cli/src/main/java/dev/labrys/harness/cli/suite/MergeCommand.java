package dev.labrys.harness.cli.suite;

import dev.labrys.cluster.config.ByteSize;
import dev.labrys.cluster.kubernetes.ShardJob;
import dev.labrys.harness.cli.output.CampaignScreen;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.suite.Suite;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import dev.labrys.harness.suite.results.Merge;
import dev.labrys.harness.suite.results.Night;
import dev.labrys.harness.suite.results.Nights;
import dev.labrys.harness.suite.results.Results;
import dev.labrys.harness.suite.results.ResultsFolder;
import dev.labrys.harness.suite.results.ResultsPublisher;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys merge`: merges the shards of a hunt or a suite.
@Command(
    name = "merge",
    header = "Merge the shards of a hunt or a suite.",
    description =
        "Gives the summary, the files and the exit code of the whole, and copies the saved runs of"
            + " each finding. It does not need the system under test. A missing or interrupted"
            + " shard prevents a pass.",
    footer = {
      "  labrys hunt --seed 7 --runs 2000 --shard 1/2 --out shards/1",
      "  labrys hunt --seed 7 --runs 2000 --shard 2/2 --out shards/2",
      "  labrys merge shards"
    })
public final class MergeCommand implements Callable<Integer> {

  private final Terminal terminal;

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "Directories to search for the results of shards.")
  private List<String> directories = List.of();

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description =
          "Directory in which to save the failing runs and the summary. Default:"
              + " ${DEFAULT-VALUE}.")
  private String out = IndexRowUpdater.DEFAULT_DIRECTORY;

  @Option(
      names = "--job",
      paramLabel = "NAME",
      description =
          "In the last pod of this Indexed Job of Kubernetes, first wait until its other pods have"
              + " run their shards, or have failed for good.")
  private Optional<String> job = Optional.empty();

  @Mixin private NotifyOptions notifications = new NotifyOptions();

  @Option(
      names = "--disk",
      hidden = true,
      paramLabel = "SIZE",
      description =
          "For a suite, the space for the saved runs of earlier nights in --out. Default:"
              + " ${DEFAULT-VALUE}.")
  private String disk = Suite.DEFAULT_DISK;

  public MergeCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    long maxBytes = ByteSize.parse(disk);
    if (job.isPresent()) {
      ShardJob.awaitShards(
          job.get(),
          shard ->
              terminal.warn(
                  "labrys: shard %d has failed for good, so the whole can't pass; see 'kubectl describe job %s'%n"
                      .formatted(shard, job.get())));
    }
    Merge merge = Merge.find(directories.stream().map(terminal::path).toList());
    Results sum = merge.sum();
    String name = sum.origin().name();
    Optional<Night> night = sum.night();
    Path parent = terminal.folder(out);
    CampaignScreen screen = new CampaignScreen(terminal);
    Nights earlier = Nights.NONE;
    ResultsFolder folder = ResultsFolder.create(parent, sum.origin());
    Results merged = merge.copyTo(folder, screen);
    if (night.isPresent()) {
      earlier =
          Nights.read(parent, name, screen).filter(other -> other.results().shard().isEmpty());
      Nights.prune(parent, name, maxBytes);
    }
    ResultsPublisher publisher = new ResultsPublisher(folder, merged.origin(), screen);
    try (Closeable _ = publisher.list()) {
      int code = screen.conclude(publisher.publish(merged, earlier, Map.of()));
      notifications.send(terminal, merged, earlier, folder);
      return code;
    }
  }
}
