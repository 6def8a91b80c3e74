package dev.labrys.workload;

import dev.labrys.checker.isolation.Level;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.config.InvalidInputException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;

/// The workloads from which a run can choose.
public record Workloads(List<Workload> members) {
  /// The name of the default workload, a mixture of others.
  public static final String DEFAULT = "mixed";

  /// The workloads that come with Labrys.
  public static final Workloads BUILT_IN =
      new Workloads(
          Stream.concat(
                  ModelWorkload.ALL.stream(),
                  ServiceLoader.load(Workload.class, Workload.class.getClassLoader()).stream()
                      .map(ServiceLoader.Provider::get))
              .toList());

  /// The parts of the mixture, with their weights.
  private static final List<Map.Entry<String, Integer>> MIXTURE =
      List.of(
          Map.entry("register", 3),
          Map.entry("cas-register", 2),
          Map.entry("kv", 2),
          Map.entry("list-append", 2),
          Map.entry("set", 1),
          Map.entry("counter", 1),
          Map.entry("queue", 1),
          Map.entry("fencing", 1),
          Map.entry("log", 1));

  public Workloads {
    members = List.copyOf(members);
  }

  /// Returns these workloads and a user's own.
  ///
  /// @throws InvalidInputException if a name is invalid or taken
  public Workloads plus(List<Workload> own) {
    Set<String> taken = new HashSet<>(Set.of(DEFAULT, SupportedOperations.KEY_VALUE_NAME));
    members.forEach(each -> taken.addAll(List.of(each.name(), each.model())));
    for (Workload workload : own) {
      String name = workload.name();
      if (name == null || !name.matches("[a-z][a-z0-9-]{0,39}") || !taken.add(name)) {
        throw new InvalidInputException(
            "%s can't be named '%s': use lowercase words with hyphens that no other workload has"
                .formatted(workload.getClass().getSimpleName(), name));
      }
    }
    return new Workloads(Stream.concat(members.stream(), own.stream()).toList());
  }

  /// Returns the workloads that need only `operations`.
  ///
  /// @throws InvalidInputException if no workload uses one of their models
  public Workloads runningOn(SupportedOperations operations) {
    List<String> known = members.stream().map(Workload::model).toList();
    for (String model : operations.models()) {
      if (!known.contains(model)) {
        throw new InvalidInputException(
            "unknown entry '%s' under 'operations'; expected %s, a workload of the file under 'java', or one of: %s"
                .formatted(model, SupportedOperations.KEY_VALUE_NAME, String.join(", ", known)));
      }
    }
    return new Workloads(
        members.stream()
            .filter(each ->
                operations.supports(each.model())
                    || (operations.hasKeyValue() && each.emulation().isPresent()))
            .toList());
  }

  /// Returns the workloads that can be checked at a level.
  public Workloads checkableAt(Level level) {
    return new Workloads(members.stream().filter(each -> each.checkAt(level).isPresent()).toList());
  }

  /// Returns the names, with the default last if any of its parts is here.
  public List<String> names() {
    return Stream.concat(
            members.stream().map(Workload::name),
            mixture().isEmpty() ? Stream.empty() : Stream.of(DEFAULT))
        .toList();
  }

  /// Returns all workloads, with their default options.
  public List<WorkloadPlan> all() {
    return names().stream().map(this::named).toList();
  }

  /// Returns the name in a text such as `register:keys=5`.
  public static String nameIn(String text) {
    return text.split(":", 2)[0];
  }

  /// Parses the name of a workload, optionally with options: `register:keys=5,ops-per-key=100`.
  ///
  /// @throws InvalidInputException if there is no such workload or option
  public WorkloadPlan named(String text) {
    String name = nameIn(text);
    WorkloadOptions options =
        WorkloadOptions.parse(text.substring(Math.min(text.length(), name.length() + 1)));
    if (!names().contains(name)) {
      throw new InvalidInputException(
          "unknown workload '%s'; expected one of: %s".formatted(name, String.join(", ", names())));
    }
    return name.equals(DEFAULT)
        ? mixed(options)
        : WorkloadPlan.of(find(name).orElseThrow(), options);
  }

  private WorkloadPlan mixed(WorkloadOptions options) {
    List<Workload> parts = new ArrayList<>();
    List<Generator.Weighted> weighted = new ArrayList<>();
    for (Map.Entry<String, Integer> part : mixture()) {
      parts.add(find(part.getKey()).orElseThrow());
      weighted.add(new Generator.Weighted(part.getValue(), parts.getLast().generator(options)));
    }
    return new WorkloadPlan(
        DEFAULT, "several workloads at once, each on its own keys", parts, Generator.mix(weighted));
  }

  private List<Map.Entry<String, Integer>> mixture() {
    return MIXTURE.stream().filter(part -> find(part.getKey()).isPresent()).toList();
  }

  private Optional<Workload> find(String name) {
    return members.stream().filter(each -> each.name().equals(name)).findFirst();
  }
}
