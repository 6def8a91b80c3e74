package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.RemoteShell;
import dev.labrys.cluster.host.Subnet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// Three hosts, each with an address, an SSH server and a service, set up independently of Labrys
/// by `hosts.sh`.
record Hosts(Path folder, String id, String network) implements AutoCloseable {
  static final int COUNT = 3;

  /// A plan with each fault of clocks and disks that needs the tracer. A node exits at a disk
  /// error, so that comes last.
  static final String TRACED_FAULTS =
      """
      plan:
        - when: operations=20
          fault: stall-timers:target=leader
          during: [{when: election, within: 30s, wait: 500ms}]
        - {when: operations=20, fault: "clock-jump:target=n1", for: 2s}
        - {when: operations=20, fault: "clock-drift:target=n2", for: 2s}
        - {when: operations=20, fault: "clock-strobe:target=n3", for: 2s}
        - {when: operations=20, fault: "disk-slow:target=n1", for: 2s}
        - {when: operations=20, fault: "disk-stall:target=n2", for: 2s}
        - {when: operations=20, fault: "disk-error:target=n3", for: 2s}
      end: {quiet: until-recovered}
      """;

  static final String TRACED_FAULT_COUNTS =
      "1 clock-drift, 1 clock-jump, 1 clock-strobe, 1 disk-error, 1 disk-slow, 1 disk-stall, 1"
          + " stall-timers";

  /// Starts hosts whose services run the given commands.
  static Hosts start(Path folder, Service service) throws IOException {
    return start(folder, Optional.of(service));
  }

  /// Starts hosts without services.
  static Hosts start(Path folder) throws IOException {
    return start(folder, Optional.empty());
  }

  private static Hosts start(Path folder, Optional<Service> service) throws IOException {
    Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "this needs root");
    int hash = Objects.hash(OwnerTag.next());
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
    for (int number = 1; service.isPresent() && number <= COUNT; number++) {
      Files.writeString(
          folder.resolve("n%d.service".formatted(number)), service.get().of(hosts, number));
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
    text.append("  pid: cat %s/{node}.pid\n  log: cat %1$s/{node}.log\n".formatted(folder))
        .append(more);
    return Files.writeString(folder.resolve("hosts.yaml"), text);
  }

  /// Starts Labrys in another process, whose `ssh` knows these hosts.
  Process labrys(String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(AbandonedRun.java(Labrys.class, arguments))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().put(RemoteShell.SSH_VARIABLE, "ssh -F " + folder.resolve("ssh.conf"));
    return builder.start();
  }

  /// Returns all output of a process.
  static String output(Process process) {
    return process.inputReader().lines().collect(Collectors.joining("\n"));
  }

  /// Runs a command in the network of a host.
  String run(int number, String... command) throws IOException {
    return new ExternalCommand(
            Stream.concat(Stream.of("ip", "netns", "exec", id + "-" + number), Stream.of(command))
                .toList())
        .output();
  }

  /// Returns the packet filters of all hosts, their files in `/var/tmp`, and the processes that
  /// have started there.
  List<String> leftovers() throws IOException {
    List<String> found = new ArrayList<>();
    for (int number = 1; number <= COUNT; number++) {
      found.addAll(run(number, "nft", "list", "tables").lines().toList());
      found.addAll(
          run(number, "ls", "-A", folder.resolve("tmp" + number).toString()).lines().toList());
      ExternalCommand.run("ip", "netns", "pids", id + "-" + number)
          .lines()
          .flatMap(pid ->
              ProcessHandle.of(Long.parseLong(pid))
                  .flatMap(process -> process.info().commandLine())
                  .stream())
          .filter(command -> command.contains("labrys-lease-"))
          .forEach(found::add);
    }
    return found;
  }

  /// Waits until the hosts have undone everything.
  void awaitClean() throws IOException {
    awaitClean(_ -> false);
  }

  /// @param isAllowed selects the leftovers that may remain
  void awaitClean(Predicate<String> isAllowed) throws IOException {
    Await.until(Duration.ofMinutes(1), () -> leftovers().stream().allMatch(isAllowed));
    assertThat(leftovers()).allMatch(isAllowed);
  }

  @Override
  public void close() throws IOException {
    script("down", id, folder.toString(), "" + COUNT);
  }
}
