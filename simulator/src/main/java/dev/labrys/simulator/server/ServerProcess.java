package dev.labrys.simulator.server;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Debuggee;
import dev.labrys.simulator.linux.Machine;
import dev.labrys.simulator.linux.SharedMachineConfig;
import dev.labrys.simulator.os.file.PowerLossPolicy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The process of a server from its start to its end, as a driver runs it.
public interface ServerProcess {
  /// The lowest ID of the timers that a process may set.
  int FIRST_TIMER = 2;

  /// Starts the processes of one run.
  interface Driver extends AutoCloseable {
    /// Returns a process that starts when it receives [Startup#start].
    ServerProcess create(Startup startup, Listener listener);

    /// See [Nodes#breakAtNextStep].
    void breakAtNextStep(int node, Consumer<Debuggee> pause);

    @Override
    void close();
  }

  /// What all machines of a run have in common.
  ///
  /// @param environment the variables that every process on the simulated Linux inherits
  /// @param files the text of further system files
  /// @param harmlessGaps the gaps in the model with which the system is known to start
  record Platform(
      SharedMachineConfig installation,
      PowerLossPolicy fileSystem,
      Map<String, String> environment,
      Map<Path, String> files,
      Set<String> harmlessGaps) {}

  /// One start of a server.
  ///
  /// @param originNanos the time on the node's clock from which its machines count
  /// @param nowNanos the time since then
  /// @param powerLoss the file system, if the node has lost power since its last start
  record Startup(
      Platform platform,
      Launch launch,
      Input.Start start,
      long originNanos,
      long nowNanos,
      Optional<PowerLossPolicy> powerLoss) {
    /// Returns the text of the server's templates, by their paths.
    public Map<Path, String> templates() {
      Map<Path, String> files = new TreeMap<>();
      launch.files().forEach((name, text) -> files.put(Placement.TEMPLATES.resolve(name), text));
      return files;
    }

    /// Gives a machine its system files, and the server's templates.
    public void provideFiles(Machine machine) {
      Map<Path, String> files = new HashMap<>(platform.files());
      files.putAll(templates());
      machine.files.provide(start.members().size(), files);
    }

    /// Returns the environment of the server, and of the commands beside it.
    Map<String, String> environment() {
      Map<String, String> environment = new HashMap<>(platform.environment());
      environment.putAll(launch.environment());
      // The user's own PATH differs between shells, and would change the run.
      environment.computeIfPresent(
          "PATH",
          (name, path) ->
              path.replace(
                  System.getenv(name), Objects.requireNonNull(platform.environment().get(name))));
      return environment;
    }
  }

  /// Receives what a process does.
  interface Listener {
    void emit(Output output);

    void print(String line);

    /// Receives what the server appends to its event file.
    void report(byte[] events);

    void exited(int code);

    /// Returns the last lines that the server has printed.
    List<String> tail(int lines);
  }

  /// Returns the machine from which clients connect, and on which gateways and commands run.
  Machine machine();

  /// Handles the start, a message, a sync, one of its timers, or the stop.
  void receive(long nowNanos, Input input);

  /// Runs the server and its machine for one step, and returns when the machine is next due.
  long run(long nowNanos);

  /// Tells the process that its node has been paused until now.
  default void resume() {}

  /// Asks the process to shut down.
  void terminate();

  /// Stalls threads of the process. This needs [Capability#STALL_THREADS].
  default void stall(NodeConditions.Stall stall) {
    throw new UnsupportedOperationException("this driver can't stall threads");
  }

  /// Sets how far the wall clock of the server is ahead.
  default void setWallOffset(long nanos) {
    machine().clock().setWallOffset(nanos);
  }
}
