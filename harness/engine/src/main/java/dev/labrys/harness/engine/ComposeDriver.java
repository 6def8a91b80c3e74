package dev.labrys.harness.engine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.container.ComposeCluster;
import dev.labrys.cluster.container.ComposeProject;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;

/// Runs the nodes of a Compose file.
record ComposeDriver(ClusterPlan plan, ComposeSpec spec, Workspace workspace)
    implements RealDriver {
  ComposeDriver {
    if (plan.nodes() != spec.nodes().size()
        || !plan.image().isEmpty()
        || !(plan.links() instanceof LinkPlan.Kernel)) {
      throw new InvalidInputException(
          "%s has the %d nodes of a Compose file: omit nodes, links and image"
              .formatted(plan.tested().name(), spec.nodes().size()));
    }
  }

  @Override
  public void check() {
    Program _ = program();
    Optional<String> problem = KernelLinks.probe().unsupportedReason(Capability.CUT_LINKS);
    if (problem.isPresent()) {
      throw new SystemMissingException("can't test a Compose file, because " + problem.get());
    }
    try {
      spec.credentials().requireReadable();
      ComposeProject _ = ComposeProject.load(Engine.find(), spec);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Capabilities capabilities() throws IOException {
    return ComposeCluster.probe(Engine.find(), program()).with(KernelLinks.probe());
  }

  @Override
  public Optional<String> version() {
    return Optional.empty();
  }

  /// Returns 1, because the Compose file may prescribe a subnet, which only one network can have.
  @Override
  public int parallelRuns(int processors) {
    return 1;
  }

  @Override
  public StartedCluster start(RunFolder folder, Seed seed, Set<Capability> needs)
      throws IOException {
    ComposeProject project = ComposeProject.load(Engine.find(), spec);
    Program program = program();
    return StartedCluster.start(
        plan,
        seed,
        program,
        Optional.of(project.images()),
        links -> ComposeCluster.start(project, folder.nodes(), links, program));
  }

  private Program program() {
    return workspace.program(
        plan.tested(), plan.systemSettings().forClients("", spec.credentials()));
  }
}
