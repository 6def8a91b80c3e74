package dev.labrys.harness.cli;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.cluster.host.Subnet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// Three hosts, each with an address, an SSH server and a service, set up independently of Labrys
/// by `hosts.sh`.
record Hosts(Path folder, String id, String network) implements AutoCloseable {
  static final int COUNT = 3;

  /// Starts hosts whose services run the given commands.
  static Hosts start(Path folder, Service service) throws IOException {
    Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "this needs root");
    int hash = Objects.hash(RunTag.next());
    List<Subnet> taken = Subnet.ofThisMachine();
    Subnet free =
        Subnet.candidates(hash).stream()
            .filter(subnet -> taken.stream().noneMatch(subnet::overlaps))
            .findFirst()
            .orElseThrow();
    Hosts hosts =
        new Hosts(
            folder,
            "lt" + HexFormat.of().toHexDigits(hash),
            free.address(0).replaceAll("\\.0$", ""));
    for (int number = 1; number <= COUNT; number++) {
      Files.writeString(folder.resolve("n%d.service".formatted(number)), service.of(hosts, number));
    }
    try {
      hosts.script("up", hosts.id, folder.toString(), hosts.network, "" + COUNT);
      return hosts;
    } catch (IOException failed) {
      hosts.close();
      throw failed;
    }
  }

  /// A program that runs on each host.
  @FunctionalInterface
  interface Service {
    /// Returns the command, without quotes.
    String of(Hosts hosts, int number);
  }

  String address(int number) {
    return network + "." + (10 + number);
  }

  /// Returns whether all services accept connections.
  boolean areOpen(int port) {
    return IntStream.rangeClosed(1, COUNT)
        .allMatch(number -> new Address(address(number), port).isOpen());
  }

  /// Returns `format` with the number and the address of each node, joined by commas.
  String all(String format) {
    return IntStream.rangeClosed(1, COUNT)
        .mapToObj(number -> format.formatted(number, address(number)))
        .collect(Collectors.joining(","));
  }

  private void script(String... arguments) throws IOException {
    new ExternalCommand(Stream.concat(Stream.of("sh", scriptFile()), Stream.of(arguments)).toList())
        .output();
  }

  private static String scriptFile() {
    return Path.of("src/test/resources/dev/labrys/harness/cli/hosts.sh")
        .toAbsolutePath()
        .toString();
  }

  /// Writes the cluster file for the services.
  ///
  /// @param more additional lines
  Path describe(String system, int port, String more) throws IOException {
    StringBuilder text = new StringBuilder("name: hosts\nsystem: %s\nnodes:\n".formatted(system));
    for (int number = 1; number <= COUNT; number++) {
      text.append(
          "  n%d: {client: \"%s:%d\", peer: %2$s, shell: \"ssh -F %s/ssh.conf %2$s\"}\n"
              .formatted(number, address(number), port, folder));
    }
    text.append("commands:\n");
    for (String command : List.of("start", "kill", "pause", "resume")) {
      text.append("  %s: sh %s %1$s %s {node}\n".formatted(command, scriptFile(), folder));
    }
    text.append("  log: cat %s/{node}.log\n".formatted(folder)).append(more);
    return Files.writeString(folder.resolve("hosts.yaml"), text);
  }

  /// Returns the packet filter rules of each host.
  Map<Integer, String> packetRules() {
    return IntStream.rangeClosed(1, COUNT)
        .boxed()
        .collect(
            Collectors.toMap(
                number -> number,
                number -> {
                  try {
                    return ExternalCommand.run(
                        "ip", "netns", "exec", id + "-" + number, "nft", "list", "tables");
                  } catch (IOException failed) {
                    return String.valueOf(failed.getMessage());
                  }
                }));
  }

  @Override
  public void close() throws IOException {
    script("down", id, folder.toString(), "" + COUNT);
  }
}
