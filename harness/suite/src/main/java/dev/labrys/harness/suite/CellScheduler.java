package dev.labrys.harness.suite;

import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.suite.results.Nights;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// Decides which combination runs next: the first one with the fewest turns. Canaries come first,
/// followed by the combinations that have not passed for the longest time. This class is
/// thread-safe.
final class CellScheduler {
  /// Without a budget, a combination that has no verdict gets this many turns for each mix.
  private static final int MAX_ATTEMPTS = 4;

  private final SequencedMap<CellCampaign, Integer> started = new LinkedHashMap<>();
  private final List<CellCampaign> active = new ArrayList<>();
  private final boolean hasBudget;

  /// One turn, whose number is counted from 0.
  record Turn(CellCampaign run, int number) {}

  /// @param hasBudget whether to repeat the combinations until the deadline
  CellScheduler(List<CellCampaign> runs, Nights earlier, boolean hasBudget) {
    this.hasBudget = hasBudget;
    runs.stream()
        .sorted(
            Comparator.comparing(
                    (CellCampaign run) -> run.cell().goal().kind() != CampaignGoal.Kind.CANARY)
                .thenComparingLong(run -> -nightsSincePass(run.cell(), earlier)))
        .forEach(run ->
            started.put(run, run.part().tally().runs(count -> !count.isProbe()) > 0 ? 1 : 0));
    // The last combination with results may have been interrupted in its first turn.
    started.reversed().entrySet().stream()
        .filter(entry -> entry.getValue() > 0)
        .findFirst()
        .ifPresent(entry -> entry.setValue(0));
  }

  private static long nightsSincePass(MatrixCell cell, Nights earlier) {
    return earlier.results().reversed().stream()
        .takeWhile(
            night -> night.part(cell.label()).filter(part -> part.verdict().passes()).isEmpty())
        .count();
  }

  /// Starts a turn, unless no time or work remains.
  synchronized Optional<Turn> start(Deadline deadline) {
    Optional<Turn> next =
        started.entrySet().stream()
            .map(entry -> new Turn(entry.getKey(), entry.getValue()))
            .filter(turn -> !deadline.isOver() && turn.run().canContinue(deadline))
            .filter(turn -> isNeeded(turn) && !isClusterBusy(turn.run()))
            .min(Comparator.comparingInt(Turn::number));
    next.ifPresent(turn -> {
      started.put(turn.run(), turn.number() + 1);
      active.add(turn.run());
    });
    return next;
  }

  synchronized void end(Turn turn) {
    active.remove(turn.run());
  }

  private boolean isNeeded(Turn turn) {
    CellCampaign run = turn.run();
    return hasBudget
        || turn.number() == 0
        || (turn.number() < MAX_ATTEMPTS * run.cell().mixes().size()
            && !active.contains(run)
            && !run.part().verdict().isDecided());
  }

  /// An existing cluster, a Compose file, or the packet filters of hosts allow one run at a time.
  private boolean isClusterBusy(CellCampaign run) {
    return cluster(run).isPresent()
        && active.stream().map(CellScheduler::cluster).anyMatch(cluster(run)::equals);
  }

  private static Optional<String> cluster(CellCampaign run) {
    ClusterPlan cluster = run.cell().cluster();
    return cluster
        .running()
        .map(ClusterFile::name)
        .or(() ->
            cluster.needsExclusiveHosts()
                ? Optional.of("packet filters of hosts")
                : Optional.empty())
        .or(() -> cluster.tested().compose().map(spec -> spec.files().getFirst().toString()));
  }
}
