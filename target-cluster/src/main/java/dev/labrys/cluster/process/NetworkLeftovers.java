package dev.labrys.cluster.process;

import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.RunsToClean;
import java.io.IOException;
import java.util.List;

/// The network namespaces of runs, with their links.
public final class NetworkLeftovers implements Leftovers {
  @Override
  public List<Leftover> list(RunsToClean scope) throws IOException {
    return Namespaces.owners().stream()
        .filter(owner -> owner.isIn(scope))
        .map(owner ->
            new Leftover(
                "network " + Namespaces.name(owner), owner, () -> Namespaces.remove(owner)))
        .toList();
  }
}
