package dev.labrys.cluster.machine;

import dev.labrys.cluster.host.BuildCache;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;

/// The program of a [Tracer]. A release archive contains it; otherwise it is compiled on first use.
/// It is linked statically, and copied to each host that needs it.
public final class TracerProgram {
  private static final String NAME = "tracer";
  private static final List<String> SOURCES =
      List.of(
          "build.sh",
          "clock.c",
          "disk.c",
          "main.c",
          "stub.c",
          "stub.h",
          "thread.c",
          "timers.c",
          "tracer.h");

  private final HostLease lease;
  private final boolean needsRoot;
  private boolean isInstalled;

  private TracerProgram(HostLease lease, boolean needsRoot) {
    this.lease = lease;
    this.needsRoot = needsRoot;
  }

  /// Copies the program into a directory of the release archive, provided that it can be built
  /// here.
  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    try {
      Files.copy(file(), folder.resolve(NAME), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      System.err.println("labrys: warning: the archive has no tracer: " + e.getMessage());
    }
  }

  /// Finds a way to trace the nodes of a home, as their owner or else as root. This leaves nothing
  /// on the host.
  ///
  /// @throws IOException if there is none
  static TracerProgram probe(NodeHostLocation home) throws IOException {
    Path file = file();
    HostLease lease = home.lease();
    List<String> probe = ProcessCommands.probeTracer(lease.folder().resolveSibling(""));
    try {
      try {
        send(file, lease, home.asOwner(probe));
        return new TracerProgram(lease, home.kill().isPresent());
      } catch (ExternalCommand.FailedException e) {
        if (home.kill().isPresent() || lease.host().asRoot(probe).equals(probe)) {
          throw e;
        }
        send(file, lease, lease.host().asRoot(probe));
        return new TracerProgram(lease, true);
      }
    } catch (IOException e) {
      throw new IOException(
          "processes on %s can't be traced: %s"
              .formatted(lease.host().name(), ExternalCommand.cause(e)),
          e);
    }
  }

  /// Starts a tracer of a node's processes, which ends with the lease at the latest.
  synchronized Process start(MachineNode.Tracee node) throws IOException {
    Path installed = lease.folder().resolve(NAME);
    lease.requireHeld();
    if (!isInstalled) {
      lease.acquire();
      send(file(), lease, ProcessCommands.installTracer(installed));
      isInstalled = true;
    }
    List<String> command =
        ProcessCommands.trace(installed, lease.liveFile(), node.data(), node.pid());
    return lease.host().start(needsRoot ? lease.host().asRoot(command) : command);
  }

  private static void send(Path file, HostLease lease, List<String> command) throws IOException {
    lease.command(command).input(file).output();
  }

  private static Path file() throws IOException {
    if (!System.getProperty("os.name").equals("Linux")
        || !System.getProperty("os.arch").equals("amd64")) {
      throw new IOException("this needs Linux on x86-64");
    }
    // A release archive has its Java runtime beside libexec.
    Path bundled = Path.of(System.getProperty("java.home")).resolveSibling("libexec").resolve(NAME);
    if (Files.isExecutable(bundled)) {
      return bundled;
    }
    List<Script> sources =
        SOURCES.stream().map(name -> Script.of(TracerProgram.class, "tracer/" + name)).toList();
    return BuildCache.ofUser()
        .computeIfAbsent(NAME, sources.toString(), folder -> build(sources, folder))
        .resolve("built/" + NAME);
  }

  private static void build(List<Script> sources, Path folder) throws IOException {
    Files.createDirectory(folder.resolve(NAME));
    for (Script source : sources) {
      Files.writeString(folder.resolve(source.name()), source.text());
    }
    ProcessBuilder builder =
        ExternalCommand.builder(List.of("sh", "../tracer/build.sh"))
            .directory(Files.createDirectory(folder.resolve("built")).toFile());
    try {
      new ExternalCommand(builder).timeout(Duration.ofMinutes(5)).output();
    } catch (ExternalCommand.FailedException e) {
      throw new IOException("the tracer can't be built: " + ExternalCommand.cause(e), e);
    }
  }
}
