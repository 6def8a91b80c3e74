package dev.labrys.harness.engine.store;

import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.harness.engine.spec.SourcePaths;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.Systems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the options of a stored run that can execute code, and therefore require `--trust`.
public final class UntrustedOptions {

  /// Stands for the hosts among the chosen options. It can't be the key of a setting.
  public static final String HOSTS = "--hosts";

  private UntrustedOptions() {}

  /// Returns these options in command line syntax. Does not read any file that they refer to. The
  /// contents of a cluster file are exempt, because the user must name that file again.
  public static List<String> of(ClusterPlan cluster) {
    return of(cluster, Set.of());
  }

  /// Returns these options, except those that the user has just given.
  ///
  /// @param chosen the keys of settings, or [SourcePaths#SYSTEM]
  public static List<String> of(ClusterPlan cluster, Set<String> chosen) {
    List<String> options = new ArrayList<>();
    Optional<SystemUnderTest> system =
        chosen.contains(SourcePaths.SYSTEM)
            ? Optional.of(cluster.tested())
            : Systems.builtIn(cluster.system());
    if (system.isEmpty() && cluster.running().isEmpty()) {
      options.add("--system " + cluster.system());
    }
    cluster.java().forEach(code -> options.add("--java " + code));
    if (!cluster.hosts().isEmpty() && !chosen.contains(HOSTS)) {
      options.add("--hosts " + String.join(",", cluster.hostNames()));
    }
    if (!cluster.image().isEmpty()) {
      options.add("--image " + cluster.image());
    }
    switch (cluster.links()) {
      case LinkPlan.Automatic _, LinkPlan.Embedded _, LinkPlan.Kernel _ -> {}
      case LinkPlan.Server _, LinkPlan.Contained _ ->
          options.add("--links " + cluster.links().text());
    }
    cluster
        .ownSettings()
        .filter((name, value) ->
            !chosen.contains(name)
                && system.filter(found -> found.isTrusted(name, value)).isEmpty())
        .assignments()
        .forEach(setting -> options.add("--set " + setting));
    return options;
  }
}
