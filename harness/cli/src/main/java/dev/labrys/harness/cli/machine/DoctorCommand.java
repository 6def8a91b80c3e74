package dev.labrys.harness.cli.machine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.container.ContainersUnavailable;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.UserCache;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.ErrorDiagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.harness.engine.host.StallWatch;
import dev.labrys.harness.systemfile.SyscallStub;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `labrys doctor`: checks that this machine meets the prerequisites for Labrys.
@Command(
    name = "doctor",
    header = "Check that this machine is set up to run Labrys.",
    description = {
      "Checks for the programs, permissions and resources that Labrys uses. For each"
          + " one that is missing, prints which features are unavailable. Exits with 69 if"
          + " 'labrys run' cannot work at all.",
      "",
      "A busy or virtual machine can delay timers enough to cause Raft elections."
          + " --stalls measures these delays and reports their likely causes, such as"
          + " garbage collection, cgroup throttling or CPU steal. Long stalls are rare, so"
          + " measure for several minutes under typical load."
    },
    footer = {
      "  # Check the prerequisites",
      "  labrys doctor",
      "",
      "  # Measure timer delays for ten minutes",
      "  labrys doctor --stalls 10m"
    })
public final class DoctorCommand implements Callable<Integer> {
  private static final long MIN_FREE_BYTES = 1L << 30;
  private static final Duration MAX_MEASUREMENT = Duration.ofDays(30);
  private static final int SLEEP_SAMPLES = 100;
  private static final long SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /// The minor versions of the toolchains that the ready-made systems need.
  private static final int MIN_GO = 26;

  private static final int MIN_RUST = 91;
  private static final Pattern VERSION = Pattern.compile("1\\.(\\d{1,4})[.\\d]*");

  private final Terminal terminal;
  private boolean isUsable = true;

  @Option(
      names = "--stalls",
      hidden = true,
      paramLabel = "TIME",
      description =
          "Measure timer delays for this long instead of running the checks. Press Ctrl-C"
              + " to stop early and print the results.")
  private @Nullable Duration stalls;

  public DoctorCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (stalls != null) {
      measureStalls(stalls);
      return ExitCode.SUCCESS.code();
    }
    ok("java", "Java %s".formatted(Runtime.version()));
    checkMachine();
    checkPorts();
    checkFaults();
    checkFault(
        "binaries",
        SyscallStub.obstacle(),
        "unmodified servers can be simulated",
        "hunts of them use processes");
    checkDisk();

    checkTimers();
    checkContainers();
    checkProgram("ssh", "--hosts is unavailable; install an OpenSSH client");
    checkToolchain(
        "go", "version", MIN_GO, "etcd, nats and etcd-raft cannot be built; see https://go.dev/dl");
    checkToolchain(
        "cargo",
        "--version",
        MIN_RUST,
        "raft-rs and openraft cannot be built; see https://rustup.rs");
    ok("cache", UserCache.folder().toString());
    checkRoot();
    return (isUsable ? ExitCode.SUCCESS : ExitCode.UNAVAILABLE).code();
  }

  private void measureStalls(Duration time) throws IOException, InterruptedException {
    if (time.compareTo(MAX_MEASUREMENT) > 0) {
      throw CommandFailure.usage("--stalls must be at most " + MAX_MEASUREMENT.toHours() + "h");
    }
    CountDownLatch stop = new CountDownLatch(1);
    try (Closeable _ = terminal.stopOnInterrupt(stop::countDown);
        StallWatch watch = StallWatch.start()) {
      stop.await(time.toNanos(), TimeUnit.NANOSECONDS);
      terminal.say(MeasuredStalls.text(watch.report()));
    }
  }

  private void checkMachine() {
    int processors = Runtime.getRuntime().availableProcessors();
    if (processors >= 2) {
      ok("processors", Integer.toString(processors));
    } else {
      missing(
          "processors",
          "only one",
          "elections will be slow with five nodes; use --deploy simulation");
    }
  }

  private void checkPorts() {
    try {
      FreePorts.take(20);
      ok("ports", "20 free ports on loopback");
    } catch (IOException e) {
      isUsable = false;
      missing("ports", ErrorDiagnosis.messageOf(e), "cannot start processes or containers");
    }
  }

  private void checkFaults() throws IOException {
    Capabilities found = NodeConditionInjector.probe();
    checkFault(
        "tracing",
        found.unsupportedReason(Capability.SHIFT_CLOCK),
        "any server can have wrong clocks, late timers, and a slow or failing disk",
        "the faults of clocks and timers, and slow or failing disks, are unavailable");
    checkFault(
        "disks",
        found.unsupportedReason(Capability.LOSE_UNSYNCED_WRITES),
        "nodes can lose power, and have full disks",
        "power-loss and disk-full are unavailable");
    checkFault(
        "packets",
        KernelLinks.probe().unsupportedReason(Capability.CUT_LINKS),
        "--links kernel can drop packets",
        "--links kernel is unavailable");
  }

  private void checkFault(
      String name, Optional<String> unavailableReason, String text, String consequence) {
    unavailableReason.ifPresentOrElse(
        reason -> missing(name, reason, consequence), () -> ok(name, text));
  }

  private void checkDisk() throws IOException {
    Path folder = terminal.path("runs").toAbsolutePath();
    while (folder.getParent() != null && !Files.exists(folder)) {
      folder = folder.getParent();
    }
    long free = Files.getFileStore(folder).getUsableSpace();
    boolean isWritable = Files.isWritable(folder);
    String space = String.format(Locale.ROOT, "%.1f GB free", free / 1e9);
    if (free >= MIN_FREE_BYTES && isWritable) {
      ok("disk", space);
    } else {
      missing(
          "disk",
          isWritable ? space : "not writable: " + folder,
          "runs cannot be saved here; pass --out to the commands that save them");
    }
    isUsable &= isWritable;
  }

  /// Takes a quick sample of timer delays, because long delays cause elections.
  private void checkTimers() {
    long maxDelay = 0;
    for (int i = 0; i < SLEEP_SAMPLES; i++) {
      long before = System.nanoTime();
      Await.sleep(Duration.ofNanos(SLEEP_NANOS));
      maxDelay = Math.max(maxDelay, System.nanoTime() - before - SLEEP_NANOS);
    }
    String late =
        String.format(
            Locale.ROOT, "at most %.1f ms late in %d sleeps", maxDelay / 1e6, SLEEP_SAMPLES);
    if (maxDelay <= MAX_DELAY_NANOS) {
      ok("clock", late);
    } else {
      missing(
          "clock",
          late,
          "leaders may be deposed because this machine is busy; close other programs");
    }
  }

  private void checkContainers() {
    try {
      Engine engine = Engine.find();
      ok("engine", "Docker is available at " + engine);
    } catch (ContainersUnavailable e) {
      missing("engine", ErrorDiagnosis.messageOf(e), "--deploy containers is unavailable");
    }
  }

  private void checkProgram(String name, String consequence) {
    ExternalCommand.find(name)
        .ifPresentOrElse(
            file -> ok(name, file.toString()), () -> missing(name, "not found", consequence));
  }

  private void checkToolchain(String name, String option, int minMinor, String consequence) {
    Optional<Path> program = ExternalCommand.find(name);
    if (program.isEmpty()) {
      missing(name, "not found", consequence);
      return;
    }
    try {
      Matcher version = VERSION.matcher(ExternalCommand.run(program.get().toString(), option));
      if (!version.find()) {
        missing(name, "prints no version", consequence);
      } else if (Integer.parseInt(version.group(1)) < minMinor) {
        missing(name, "%s is older than 1.%d".formatted(version.group(), minMinor), consequence);
      } else {
        ok(name, version.group());
      }
    } catch (IOException e) {
      missing(name, ErrorDiagnosis.messageOf(e), consequence);
    }
  }

  private void checkRoot() {
    if ("root".equals(System.getProperty("user.name"))) {
      ok("root", "yes");
    } else {
      missing(
          "root",
          "not root",
          "network namespaces and loop devices are unavailable; everything else works");
    }
  }

  private void ok(String name, String text) {
    terminal.say("%-11s ok  %s%n".formatted(name, text));
  }

  private void missing(String name, String problem, String consequence) {
    terminal.say("%-11s -   %s: %s%n".formatted(name, problem, consequence));
  }
}
