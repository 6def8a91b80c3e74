package dev.labrys.system.etcd;

import dev.labrys.cluster.Control;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.config.InvalidInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;

/// Tests etcd's watch API.
public final class EtcdWatchSystem implements SystemUnderTest {
  private static final String COMPACTING = "compact=true";
  private static final String NOT_COMPACTING = "compact=false";

  private final EtcdSystem etcd = new EtcdSystem();

  @Override
  public String name() {
    return "etcd-watch";
  }

  @Override
  public String description() {
    return "etcd's watch API, used to read lists";
  }

  /// Returns a run that every etcd version must pass.
  @Override
  public List<Control> controls() {
    return List.of(new Control(List.of(NOT_COMPACTING), "append", "", true));
  }

  @Override
  public boolean hasNativeWorkloads() {
    return true;
  }

  @Override
  public List<String> workloads() {
    return List.of("append", "single-shot");
  }

  @Override
  public Etcd program(SystemSettings settings) {
    if (settings.deployment() == Deployment.RUNNING) {
      throw new InvalidInputException(
          "etcd-watch cannot use a running cluster, because it compacts the history");
    }
    boolean isCompacting = !settings.options().contains(NOT_COMPACTING);
    WatchedLists lists = new WatchedLists();
    return etcd.program(
        etcdSettings(settings),
        (server, _) -> new WatchClient(server, settings.keyPrefix(), lists, isCompacting));
  }

  /// Returns the settings without the watch-specific ones.
  private static SystemSettings etcdSettings(SystemSettings settings) {
    List<String> options = new ArrayList<>(settings.options());
    options.removeAll(List.of(COMPACTING, NOT_COMPACTING));
    if (options.stream().anyMatch(option -> option.matches("(compact|reads)=.*"))) {
      throw new InvalidInputException(
          "etcd-watch accepts %s or %s, and all etcd settings except reads="
              .formatted(COMPACTING, NOT_COMPACTING));
    }
    return new SystemSettings(
        settings.deployment(), options, settings.image(), settings.keyPrefix());
  }

  @Override
  public ImageRecipe image(SystemSettings settings) {
    return etcd.image(etcdSettings(settings));
  }

  @Override
  public SequencedMap<String, String> settingDescriptions() {
    SequencedMap<String, String> descriptions = EtcdOptions.descriptions();
    descriptions.keySet().removeIf(setting -> setting.startsWith("reads="));
    descriptions.putFirst(COMPACTING, "With 'false', the history of revisions is not compacted");
    return descriptions;
  }

  @Override
  public Duration electionTimeout(SystemSettings settings) {
    return etcd.electionTimeout(etcdSettings(settings));
  }
}
