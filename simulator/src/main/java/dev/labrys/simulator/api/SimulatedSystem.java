package dev.labrys.simulator.api;

import dev.labrys.cluster.AsyncClient;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// A configured system that can run in the simulator.
public interface SimulatedSystem {
  /// The setting that is `true` while the coverage of the system's code is measured.
  String COVERAGE_SETTING = "coverage";

  /// The setting that determines what the power loss of a simulated server may lose.
  String FILE_SYSTEM_SETTING = "file-system";

  /// Returns the optional parts of the protocol that its nodes implement.
  ///
  /// @throws IOException if the adapter can't be built or started
  Set<Feature> features() throws IOException;

  /// Returns the settings that every node receives when it starts.
  Map<String, String> settings();

  /// Returns the nodes for one run. Any thread may call this, and runs may overlap.
  ///
  /// @throws IOException if the adapter can't be built or started
  Nodes open() throws IOException;

  /// Returns what a JVM needs to load the adapter; empty if it can only run as a child process.
  ///
  /// @throws IOException if the adapter can't be built
  default Optional<Loading> loading() throws IOException {
    return Optional.empty();
  }

  /// The environment variables and system properties with which a JVM must start to load an
  /// adapter.
  record Loading(Map<String, String> environment, Map<String, String> properties) {}

  /// Stops the processes that are kept between runs, if any, so that the next run starts a new one.
  ///
  /// @throws IOException if the adapter can't be built
  default void stopIdleProcesses() throws IOException {}

  /// Returns the known bugs whose patches did not apply to the library.
  ///
  /// @throws IOException if the adapter can't be built
  default List<String> rejectedPatches() throws IOException {
    return List.of();
  }

  /// Returns whether the system has [#COVERAGE_SETTING].
  default boolean supportsCoverage() {
    return false;
  }

  /// Writes `index.html` to `folder`, with the code that the finished runs have executed. Requires
  /// [#COVERAGE_SETTING].
  ///
  /// @return the total, such as `80.0% of 1500 lines`
  default String writeCoverage(Path folder) throws IOException {
    throw new UnsupportedOperationException("this system does not measure coverage");
  }

  /// Returns a client that uses the system's own request format. By default, clients send `get`,
  /// `put` and `cas`.
  default Optional<AsyncClient> client(Transport transport) {
    return Optional.empty();
  }

  /// Sends the requests of one client. It finds the leader, and retries where that is safe until
  /// the current operation times out.
  @FunctionalInterface
  interface Transport {
    /// Sends a request, and later calls `done` once. Only one request may be in progress.
    void send(RequestKind kind, byte[] request, Consumer<Response> done);
  }

  /// Determines whether a request is retried after an attempt with an unknown outcome.
  enum RequestKind {
    READ,
    /// The request is not retried if it may have taken effect.
    WRITE,
    /// The request is safe to retry because the system deduplicates it.
    IDEMPOTENT_WRITE
  }

  /// The final response to a request.
  ///
  /// @param reply `OK`; `FAIL` if no attempt can have taken effect; otherwise `UNKNOWN`
  /// @param wasRepeated whether an earlier attempt may also have taken effect
  record Response(Output.Reply reply, boolean wasRepeated) {}
}
