package dev.labrys.harness.cli.machine;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.container.ContainerLeftovers;
import dev.labrys.cluster.container.ContainersUnavailable;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.cluster.host.RemoteShell;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.process.NetworkLeftovers;
import dev.labrys.cluster.process.ProcessLeftovers;
import dev.labrys.cluster.process.RemoteHost;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.harness.cli.run.ExistingClusterInspector;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.cli.terminal.ToxiproxyArgument;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.ExistingClusterDriver;
import dev.labrys.nemesis.links.ProxyLeftovers;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `labrys clean`: removes resources left behind by killed runs.
@Command(
    name = "clean",
    header = "Remove resources left behind by killed runs.",
    description = {
      "A run cleans up after itself unless it is killed. This command removes any"
          + " remaining processes, network namespaces, containers, networks, volumes, node"
          + " disks and temporary directories. It only touches resources that"
          + " Labrys has tagged, and it does not delete saved runs.",
      "",
      "Runs in progress are skipped unless --all is given. Containers are skipped"
          + " with a warning if Docker is not available. Exits with 69 if something"
          + " could not be removed."
    },
    footer = {
      "  # List what would be removed",
      "  labrys clean --dry-run",
      "",
      "  # Stop all runs on this machine and clean up after them",
      "  labrys clean --all",
      "",
      "  # Clean up the machines of a run with --hosts",
      "  labrys clean --hosts n1,n2,n3",
      "",
      "  # Remove container resources only; requires Docker",
      "  labrys clean --deploy containers",
      "",
      "  # Also remove proxies from an external Toxiproxy server",
      "  labrys clean --toxiproxy http://127.0.0.1:8474"
    })
public final class CleanCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Terminal terminal;
  private final Drivers drivers;

  @Parameters(
      arity = "0..1",
      paramLabel = "CLUSTER",
      description =
          "Clean up the running cluster in this cluster file instead of this machine: undo"
              + " leftover faults, delete test keys and release locks.")
  private @Nullable String cluster;

  @Option(
      names = "--all",
      description =
          "Also stop runs in progress and clean up after them. Each gets 30 seconds to"
              + " print its verdict before it is killed.")
  private boolean all;

  @Option(names = "--dry-run", description = "List the resources without removing them.")
  private boolean dryRun;

  @Option(
      names = "--deploy",
      paramLabel = "KIND",
      description = "Clean up only 'processes' or only 'containers'. Default: both.")
  private @Nullable Deployment deployment;

  @Option(
      names = "--toxiproxy",
      hidden = true,
      paramLabel = "URL",
      converter = ToxiproxyArgument.class,
      description = "Also remove leftover proxies from the Toxiproxy server at this URL.")
  private @Nullable Address toxiproxy;

  @Option(
      names = "--hosts",
      paramLabel = "HOSTS",
      split = ",",
      description =
          "Clean up these machines instead of this one, as they were given to 'labrys run'.")
  private List<String> hosts = List.of();

  private boolean hasPrinted;

  public CleanCommand(Terminal terminal, Drivers drivers) {
    this.terminal = terminal;
    this.drivers = drivers;
  }

  @Override
  public Integer call() throws IOException {
    if (cluster != null) {
      if (dryRun || deployment != null || toxiproxy != null) {
        throw CommandFailure.usage(
            "--dry-run, --deploy and --toxiproxy don't apply to a cluster file");
      }
      ExistingClusterDriver driver =
          drivers.running(ExistingClusterInspector.read(terminal, cluster));
      driver.check();
      driver.clean(all, undone -> print("undone:", undone));
      return ExitCode.SUCCESS.code();
    }
    if (!hosts.isEmpty()) {
      cleanHosts();
      return ExitCode.SUCCESS.code();
    }
    if (deployment == Deployment.SIMULATION) {
      throw CommandFailure.usage(
          "--deploy: a simulation needs no cleanup; choose processes or containers");
    }

    List<Leftovers> sources = new ArrayList<>();
    if (deployment == null || deployment == Deployment.PROCESSES) {
      sources.add(new ProcessLeftovers());
      sources.add(new NetworkLeftovers());
    }
    if (deployment == null || deployment == Deployment.CONTAINERS) {
      addContainers(sources);
    }
    if (toxiproxy != null) {
      sources.add(new ProxyLeftovers(toxiproxy));
    }
    sources.add(HostLease.localLeftovers());
    sources.add(new TemporaryFolders());
    if (all) {
      stopRunners(sources);
    }
    removeAll(sources);
    return ExitCode.SUCCESS.code();
  }

  /// Cleans every host that can be reached, even if another can't.
  private void cleanHosts() throws IOException {
    List<Leftovers> sources = new ArrayList<>();
    List<Host> shells = new ArrayList<>();
    try (Closeable _ = () -> TryAll.forEach(shells, Host::close)) {
      for (RemoteHost.Name name : hosts.stream().map(RemoteHost.Name::parse).toList()) {
        shells.add(RemoteShell.ssh(name.destination()));
        sources.add(RemoteHost.leftovers(name, shells.getLast()));
      }
      removeAll(sources);
    }
  }

  private void addContainers(List<Leftovers> sources) throws ContainersUnavailable {
    try {
      sources.add(new ContainerLeftovers(Engine.find()));
    } catch (ContainersUnavailable e) {
      if (deployment == Deployment.CONTAINERS) {
        throw e;
      }
      terminal.warn("labrys: skipping containers: %s%n".formatted(ErrorDiagnosis.messageOf(e)));
    }
  }

  /// Stops the runners first, because they still use the resources to be removed.
  private void stopRunners(List<Leftovers> sources) throws IOException {
    Set<ProcessHandle> runners = new HashSet<>();
    for (Leftovers source : sources) {
      runners.addAll(source.runners());
    }
    runners.remove(ProcessHandle.current());
    if (!dryRun) {
      runners.forEach(ProcessHandle::destroy);
    }
    for (ProcessHandle runner : runners) {
      String name = "runner, process " + runner.pid();
      if (dryRun) {
        print("would stop", name);
      } else {
        awaitExit(runner);
        print("stopped", name);
      }
    }
  }

  private void awaitExit(ProcessHandle runner) throws IOException {
    if (!exitsInTime(runner)) {
      runner.destroyForcibly();

      if (!exitsInTime(runner)) {
        throw new IOException(
            "cannot stop runner process %d, so nothing was removed; it may belong to another user"
                .formatted(runner.pid()));
      }
    }
  }

  private static boolean exitsInTime(ProcessHandle process) {
    return Await.untilUninterruptibly(TIMEOUT, ProcessIdentity.of(process)::isGone);
  }

  /// Removes the leftovers from every source, even if one of them fails.
  private void removeAll(List<Leftovers> sources) throws IOException {
    RunsToClean scope = all ? RunsToClean.ALL : RunsToClean.ORPHANS;
    List<Timeline.Work> steps = new ArrayList<>();
    if (dryRun) {
      sources.forEach(source ->
          steps.add(() -> source.find(scope).forEach(name -> print("would remove", name))));
    } else {

      sources.forEach(
          source -> steps.add(() -> source.remove(scope, name -> print("removed", name))));
    }
    TryAll.forEach(steps, Timeline.Work::perform);
    if (!hasPrinted) {
      terminal.say("nothing to clean up%n".formatted());
    }
  }

  /// Prints immediately because later steps may fail.
  private void print(String action, String name) {
    hasPrinted = true;
    terminal.say("%s %s%n".formatted(action, name));
  }
}
