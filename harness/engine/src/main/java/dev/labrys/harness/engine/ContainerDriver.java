package dev.labrys.harness.engine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.container.ContainerCapabilities;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.container.Image;
import dev.labrys.cluster.container.ImageBuild;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Runs nodes in containers.
record ContainerDriver(ClusterPlan plan, Workspace workspace) implements RealDriver {
  @Override
  public void check() {
    Program _ = program();
    plan.nodeNames().forEach(node -> recipe(node, Optional.empty()));
  }

  @Override
  public Capabilities capabilities() throws IOException {
    return ProvisionedLinks.probe(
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
    Map<ImageRecipe, Image> built = new LinkedHashMap<>();
    Set<String> identities = new LinkedHashSet<>();
    for (Optional<Release> release : List.of(Optional.<Release>empty(), plan.targetRelease())) {
      for (NodeId node : plan.nodeNames()) {
        ImageRecipe recipe = recipe(node, release);
        if (!built.containsKey(recipe)) {
          Image image = images.ensure(recipe);
          built.put(recipe, image);
          if (release.isEmpty()) {
            images.identify(recipe, image).ifPresent(identities::add);
          }
        }
      }
    }
    Program program = program();
    ClusterOptions options =
        ClusterOptions.of(folder.nodes(), plan.nodeNames()).providing(NodeProvision.forAll(needs));
    return StartedCluster.start(
        ProvisionedLinks.forContainers(plan, seed, needs),
        program,
        identities.stream().reduce((first, second) -> first + " and " + second),
        links ->
            ContainerCluster.start(
                engine,
                (node, release) ->
                    Objects.requireNonNull(built.get(recipe(node, Optional.of(release)))),
                options.withLinks(links),
                program));
  }

  private ImageRecipe recipe(NodeId node, Optional<Release> release) {
    return workspace.image(plan.tested(), plan.systemSettings(), node, release);
  }

  private Program program() {
    return workspace.program(plan.tested(), plan.systemSettings());
  }
}
