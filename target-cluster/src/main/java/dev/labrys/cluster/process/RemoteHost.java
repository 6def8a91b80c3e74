package dev.labrys.cluster.process;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.RemoteShell;
import dev.labrys.cluster.host.Script;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.machine.KernelLinks;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Another machine, on which a run starts nodes. Closing it removes everything that the run has
/// left there.
///
/// @param lease its folder holds the files of the nodes
/// @param address the IP address of the machine
/// @param runner the IP address at which it reaches this machine
public record RemoteHost(HostLease lease, String address, String runner) implements Closeable {
  private static final Script HOST = Script.of(RemoteHost.class, "host.sh");
  private static final Pattern CONNECTION =
      Pattern.compile("(?m)^connection ([\\p{XDigit}.:]+) \\d+ ([\\p{XDigit}.:]+) \\d+$");
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_PORT_ATTEMPTS = 100;

  private static final String LABEL = "run";

  /// A host as the user names it: an SSH destination, optionally followed by a colon and a
  /// directory.
  public record Name(String destination, Path folder) {
    private static final Pattern FORMAT = Pattern.compile("(\\w[\\w.@:%-]*?)(?::(/[\\w./-]*))?");

    /// Unlike `/tmp`, this is rarely in memory, where a sync would do nothing.
    private static final Path DEFAULT_FOLDER = Path.of("/var/tmp");

    /// Parses a name.
    ///
    /// @throws InvalidInputException if `text` is not such a name
    public static Name parse(String text) {
      Matcher parts = FORMAT.matcher(text.strip());
      InvalidInputException.require(
          parts.matches(),
          "expected a host such as n1, admin@n1 or n1:/data, not '%s'".formatted(text));
      return new Name(
          parts.group(1), parts.group(2) == null ? DEFAULT_FOLDER : Path.of(parts.group(2)));
    }

    @Override
    public String toString() {
      return folder.equals(DEFAULT_FOLDER) ? destination : destination + ":" + folder;
    }
  }

  /// Connects to all hosts at once.
  ///
  /// @param isExclusive whether no other run may filter packets there meanwhile
  public static List<RemoteHost> connect(List<Name> names, boolean isExclusive) throws IOException {
    Map<Name, RemoteHost> hosts = new ConcurrentHashMap<>();
    try {
      TryAll.forEachInParallel(names, name -> hosts.put(name, connect(name, isExclusive)));
      return names.stream().map(name -> Objects.requireNonNull(hosts.get(name))).toList();
    } catch (IOException e) {
      TryAll.closeAfter(e, () -> closeAll(hosts.values()));
      throw e;
    }
  }

  public static void closeAll(Collection<RemoteHost> hosts) throws IOException {
    TryAll.forEachInParallel(hosts, RemoteHost::close);
  }

  private static RemoteHost connect(Name name, boolean isExclusive) throws IOException {
    RemoteShell shell = RemoteShell.ssh(name.destination());
    Closeable opened = shell;
    try {
      Matcher connection = CONNECTION.matcher(shell.run(HOST.command("describe", name.folder())));
      if (!connection.find()) {
        throw new IOException(
            "its SSH server does not set SSH_CONNECTION, from which Labrys takes its address");
      }
      String address = connection.group(2);
      // Packet filters match whole addresses, and hosts may share their folder.
      String label = isExclusive ? LABEL + "+" + address.replace(':', '-') : LABEL;
      HostLease lease = new HostLease(shell, name.folder(), label, HostLease.DEFAULT_TIMEOUT);
      RemoteHost host = new RemoteHost(lease, address, connection.group(1));
      opened = host;
      if (isExclusive) {
        lease.acquireExclusively();
      } else {
        lease.acquire();
      }
      return host;
    } catch (IOException e) {
      TryAll.closeAfter(e, opened);
      throw new IOException(
          "can't use the host %s: %s".formatted(name.destination(), ExternalCommand.cause(e)), e);
    }
  }

  /// Returns what runs have left on a host, which the caller must close.
  public static Leftovers leftovers(Name name, Host host) {
    return HostLease.leftovers(host, name.folder(), LABEL);
  }

  /// Checks that the nodes on this host can connect to proxies on this machine. Otherwise, a
  /// firewall would look like an outage of the system.
  public void requireRouteToRunner() throws IOException {
    try (ServerSocket listener =
        new ServerSocket(FreePorts.take(1).getFirst(), 1, InetAddress.getByName(runner))) {
      List<String> command = HOST.command("connect", runner, listener.getLocalPort());
      if (!lease.command(command).timeout(CONNECT_TIMEOUT).output().endsWith("untested")) {
        listener.setSoTimeout(Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
        listener.accept().close();
      }
    } catch (IOException e) {
      throw new IOException(
          "%s can't connect to the proxies on this machine, at %s: allow its connections to %s, or use --links kernel (%s)"
              .formatted(lease.host().name(), runner, FreePorts.RANGE, ExternalCommand.cause(e)),
          e);
    }
  }

  /// Returns the endpoint of a node on this host, whose client port is not known yet.
  public KernelLinks.Endpoint endpoint(NodeId node) {
    return new KernelLinks.Endpoint(node, lease, address, Optional.of(runner));
  }

  /// Returns a port that is free on this host, and that this machine can reach.
  int freePort() throws IOException {
    for (int attempt = 0; attempt < MAX_PORT_ATTEMPTS; attempt++) {
      int port = FreePorts.take(1).getFirst();
      try (Socket socket = new Socket()) {
        socket.connect(
            new InetSocketAddress(address, port), Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
      } catch (ConnectException _) {
        return port;
      } catch (IOException e) {
        throw new IOException(
            "this machine can't connect to %s at %s: allow its connections to %s (%s)"
                .formatted(lease.host().name(), address, FreePorts.RANGE, e.getMessage()),
            e);
      }
    }
    throw new IOException("found no free port on " + lease.host().name());
  }

  @Override
  public void close() throws IOException {
    try (Host _ = lease.host()) {
      lease.close();
    }
  }
}
