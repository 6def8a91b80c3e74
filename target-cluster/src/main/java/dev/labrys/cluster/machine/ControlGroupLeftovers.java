package dev.labrys.cluster.machine;

import dev.labrys.cluster.host.CleanupScope;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.RunTag;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The cgroups of nodes whose runner has exited, found by the run tags in their names.
public final class ControlGroupLeftovers implements Leftovers {

  @Override
  public List<Leftover> list(CleanupScope scope) throws IOException {
    List<Leftover> found = new ArrayList<>();
    for (String name : ControlGroup.names()) {
      RunTag tag = ControlGroup.tag(name).orElseThrow();
      if (tag.isIn(scope)) {
        found.add(
            new Leftover(
                "control group " + name, tag.runner(), () -> ControlGroup.named(name).remove()));
      }
    }
    return found;
  }
}
