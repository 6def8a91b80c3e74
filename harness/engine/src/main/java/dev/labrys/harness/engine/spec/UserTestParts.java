package dev.labrys.harness.engine.spec;

import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeFault;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.UserExtensions;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.workload.Workload;
import java.util.List;

/// The workloads, the client and the faults that a user has written in Java. Each method but
/// [#sources] compiles and executes them.
public record UserTestParts(List<UserJavaCode> sources) {
  public UserTestParts {
    sources = sources.stream().distinct().toList();
  }

  public List<Workload> workloads() {
    return objects(Workload.class);
  }

  /// Returns the client and the faults that apply in a deployment.
  ///
  /// @throws InvalidInputException if there are several clients, or one in simulation
  public UserExtensions extensions(Deployment deployment) {
    List<ClientFactory> clients = objects(ClientFactory.class);
    if (clients.size() > 1) {
      throw new InvalidInputException("a test can have only one ClientFactory: " + sources);
    }
    if (!clients.isEmpty() && deployment == Deployment.SIMULATION) {
      throw new InvalidInputException(
          "a Java client uses real sockets, so it needs processes or containers, not simulation");
    }

    return new UserExtensions(
        clients.stream().findFirst(),
        deployment == Deployment.SIMULATION ? List.of() : objects(NodeFault.class));
  }

  /// Returns a caveat for each workload that runs by its emulation on a system that offers
  /// `offered`.
  public List<String> describeEmulations(SupportedOperations offered) {
    return workloads().stream()
        .filter(each -> each.emulation().isPresent() && !offered.supports(each.model()))
        .map(each ->
            "the operations of %s are performed by your emulation, so a violation may be its fault"
                .formatted(each.name()))
        .toList();
  }

  /// Returns whether the test has a part that can't be simulated.
  boolean needsRealNodes() {
    return !extensions(Deployment.PROCESSES).equals(UserExtensions.NONE);
  }

  /// Returns what clients can do on a system that offers `offered`. A client that comes with
  /// workloads is taken to perform just those.
  SupportedOperations operations(SupportedOperations offered) {
    return workloads().isEmpty() || objects(ClientFactory.class).isEmpty()
        ? offered
        : new SupportedOperations(false, workloads().stream().map(Workload::model).toList());
  }

  private <T> List<T> objects(Class<T> type) {
    return sources.stream().flatMap(source -> source.objects(type).stream()).toList();
  }
}
