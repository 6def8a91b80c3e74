package dev.labrys.cluster.container;

import com.github.dockerjava.api.DockerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Lists the resources of runs on an engine, independently of the cleanup code.
final class RunResources {

  private RunResources() {}

  /// Returns the names of all resources that are named after the run.
  static List<String> of(Engine engine, String run) {
    DockerClient client = engine.client();
    List<String> names = new ArrayList<>();
    client
        .listContainersCmd()
        .withShowAll(true)
        .exec()
        .forEach(each -> names.addAll(List.of(each.getNames())));
    client.listNetworksCmd().exec().forEach(each -> names.add(each.getName()));
    client.listVolumesCmd().exec().getVolumes().forEach(each -> names.add(each.getName()));
    return names.stream().filter(name -> name.contains(run)).toList();
  }

  /// Returns the runs of a process that have containers, networks or volumes.
  static List<String> runsOf(Engine engine, long pid) {
    DockerClient client = engine.client();
    String label = ResourceLabels.OWNER;
    List<Map<String, String>> labels = new ArrayList<>();
    client
        .listContainersCmd()
        .withShowAll(true)
        .withLabelFilter(List.of(label))
        .exec()
        .forEach(each -> labels.add(each.getLabels()));
    client
        .listNetworksCmd()
        .withFilter("label", List.of(label))
        .exec()
        .forEach(each -> labels.add(each.getLabels()));
    client
        .listVolumesCmd()
        .withFilter("label", List.of(label))
        .exec()
        .getVolumes()
        .forEach(each -> labels.add(each.getLabels()));
    return labels.stream()
        .filter(each -> each.get(label).contains("_" + pid + "_"))
        .map(each -> each.getOrDefault(ResourceLabels.LABEL, ""))
        .distinct()
        .toList();
  }
}
