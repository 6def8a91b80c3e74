package dev.labrys.harness.systemfile.access;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.ProcessGuard;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.cluster.process.HostNames;
import dev.labrys.cluster.watch.LogTail;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A process that translates the line protocol to a node's native protocol. Faults never affect it,
/// and it terminates with this JVM, even if the JVM is killed.
public record Gateway(Process process, Address address, Path folder) implements Closeable {

  /// Starts a gateway and waits until it accepts connections.
  ///
  /// @param command returns the command line for a listen address
  /// @param credentials the credentials to pass in its environment
  /// @param hosts the IP address to which it must resolve each of these names
  /// @throws IOException if it exits or times out; the message includes its last output
  public static Gateway start(
      Function<Address, List<String>> command,
      Map<String, String> hosts,
      Credentials credentials,
      Duration timeout)
      throws IOException {
    Address address = new Address("127.0.0.1", FreePorts.take(1).getFirst());
    List<String> words = command.apply(address);
    Path folder = new TemporaryFolders().create("gateway");
    if (!hosts.isEmpty()) {
      List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
      hosts.forEach((name, host) -> lines.add(host + " " + name));
      words = HostNames.wrap(Files.write(folder.resolve("gateway.hosts"), lines), words);
    }
    ProcessBuilder builder = ProcessGuard.builder(words).redirectErrorStream(true);
    credentials.export(builder.environment());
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
