package dev.labrys.harness.experiment;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.container.ContainerCapabilities;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.container.Image;
import dev.labrys.cluster.container.ImageBuild;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.harness.experiment.spec.ClusterPlan;
import dev.labrys.harness.experiment.store.RunFolder;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/// Runs nodes in containers.
record ContainerDriver(ClusterPlan plan, Workspace workspace) implements RealDriver {
  @Override
  public void check() {
    Program _ = program();
    ImageRecipe _ = recipe();
  }

  @Override
  public Capabilities capabilities() throws IOException {
    return RunLinks.probe(
        plan,
        ContainerCapabilities.probe(Engine.find(), program()),
        (nodes, links) -> links.add(nodes));
  }

  @Override
  public Optional<String> version() {
    return workspace.version(plan.tested(), plan.settings());
  }

  @Override
  public StartedCluster start(RunFolder folder, Seed seed, Set<Capability> needs)
      throws IOException {
    Engine engine = Engine.find();
    ImageBuild images = new ImageBuild(engine);
    Image image = images.ensure(recipe());
    Optional<Release> target = plan.targetRelease();
    Image other =
        target.isEmpty()
            ? image
            : images.ensure(workspace.image(plan.tested(), plan.systemSettings(), target.get()));
    Program program = program();
    ClusterOptions options =
        ClusterOptions.of(folder.nodes(), plan.nodes()).providing(NodeProvision.forAll(needs));
    return StartedCluster.start(
        plan,
        seed,
        program,
        images.identify(recipe(), image),
        links -> ContainerCluster.start(engine, image, other, options.withLinks(links), program));
  }

  private ImageRecipe recipe() {
    return workspace.image(plan.tested(), plan.systemSettings());
  }

  private Program program() {
    return workspace.program(plan.tested(), plan.systemSettings());
  }
}
