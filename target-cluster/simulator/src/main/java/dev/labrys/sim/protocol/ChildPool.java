package dev.labrys.sim.protocol;

import dev.labrys.sdk.node.Feature;
import dev.labrys.sim.api.Nodes;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/// The child processes of one command. Each hosts one run at a time, and is then reused.
///
/// This class is thread-safe. Children never outlive the JVM, even if the pool is not closed.
public final class ChildPool implements Adapter {
  /// A step normally takes microseconds, so that even an overloaded machine stays far below this.
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

  private final List<String> command;
  private final Map<String, String> environment;
  private final Duration stepTimeout;
  private final Deque<Child> idle = new ConcurrentLinkedDeque<>();
  private @Nullable Set<Feature> features;

  /// @param environment variables to add to those of this process
  public ChildPool(List<String> command, Map<String, String> environment) {
    this(command, environment, STEP_TIMEOUT);
  }

  public ChildPool(List<String> command, Map<String, String> environment, Duration stepTimeout) {
    this.command = List.copyOf(command);
    this.environment = Map.copyOf(environment);
    this.stepTimeout = stepTimeout;
  }

  /// The first call starts a child.
  @Override
  public synchronized Set<Feature> features() throws IOException {
    if (features == null) {
      Child child = acquire();
      features = child.features();
      idle.push(child);
    }
    return features;
  }

  @Override
  public Nodes open() throws IOException {
    return new ChildNodes(this, acquire());
  }

  void release(Child child) {
    idle.push(child);
  }

  private Child acquire() throws IOException {
    for (Child child = idle.poll(); child != null; child = idle.poll()) {
      if (child.isReusable()) {
        child.clearOutput();
        return child;
      }
      child.close();
    }
    return start();
  }

  /// Starts a child that no earlier run has affected.
  Child start() throws IOException {
    return Child.start(command, environment, stepTimeout);
  }

  @Override
  public void disconnect() {
    for (Child child = idle.poll(); child != null; child = idle.poll()) {
      child.disconnect();
    }
  }

  @Override
  public void close() {
    for (Child child = idle.poll(); child != null; child = idle.poll()) {
      child.close();
    }
  }
}
