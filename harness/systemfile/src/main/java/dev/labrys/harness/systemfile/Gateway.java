package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.ProcessGuard;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.cluster.watch.LogTail;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// A process that translates the line protocol to a node's native protocol. Faults never affect it,
/// and it terminates with this JVM, even if the JVM is killed.
record Gateway(Process process, Address address, Path folder) implements Closeable {

  /// Starts a gateway and waits until it accepts connections.
  ///
  /// @param command returns the command line for a listen address
  /// @param credentials the credentials to pass in its environment
  /// @throws IOException if it exits or times out; the message includes its last output
  static Gateway start(
      Function<Address, List<String>> command, Credentials credentials, Duration timeout)
      throws IOException {
    Address address = new Address("127.0.0.1", FreePorts.take(1).getFirst());
    ProcessBuilder builder = ProcessGuard.builder(command.apply(address)).redirectErrorStream(true);
    credentials.export(builder.environment());
    Path folder = new TemporaryFolders().create("gateway");
    Gateway gateway =
        new Gateway(builder.redirectOutput(log(folder).toFile()).start(), address, folder);
    try {
      gateway.awaitReady(credentials, timeout);
      return gateway;
    } catch (IOException | RuntimeException e) {
      gateway.close();
      throw e;
    }
  }

  private static Path log(Path folder) {
    return folder.resolve("output.log");
  }

  private void awaitReady(Credentials credentials, Duration timeout) throws IOException {
    if (!Await.until(timeout, () -> !process.isAlive() || address.isOpen()) || !address.isOpen()) {
      throw new IOException(
          "the gateway %s: %s"
              .formatted(
                  process.isAlive()
                      ? "did not start within " + Durations.format(timeout.toNanos())
                      : "exited during startup",
                  credentials.redact(LogTail.brief(log(folder), 0))));
    }
  }

  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      process.onExit().join();
      FileTrees.delete(folder);
    } catch (IOException _) {
      // The process has already exited.
    }
  }
}
