package dev.labrys.harness.cli.terminal;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.harness.cli.AbandonedRun;
import dev.labrys.harness.cli.Labrys;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.harness.suite.results.IndexRowUpdater;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.fault.FaultKind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Performs short runs in sequence, each with one fault, and kills every other one at a random
/// moment.
///
/// The runs use a separate file system that stands in for the host's, and contains canary files
/// that no run may touch. After each run, it is unmounted (which fails if it is still in use),
/// checked, and remounted.
public final class Soak {
  private static final long BYTES = 8L << 30;

  private static final int MAX_MILLIS = 180_000;
  private static final int KILLED_WITHIN_MILLIS = 9_000;

  /// The exit code of a process that was sent SIGKILL.
  private static final int KILLED = 137;

  /// The faults that lose durable state, which Raft does not tolerate.
  private static final Set<FaultKind> FORGETTING =
      EnumSet.of(FaultKind.WIPE, FaultKind.ROLL_BACK, FaultKind.CORRUPT);

  /// The faults whose runs use containers. The others use processes.
  private static final Set<FaultKind> IN_CONTAINERS =
      EnumSet.of(FaultKind.ISOLATE, FaultKind.KILL, FaultKind.PAUSE, FaultKind.LATENCY);

  private final Path image;
  private final Path machine;
  private final Path log;
  private final Seed seed = Seed.random();
  private final RandomGenerator random = seed.stream("soak");
  private final Map<String, Integer> counts = new TreeMap<>();

  private Soak(Path folder) throws IOException {
    this.image = folder.resolve("image");
    this.machine = Files.createDirectories(folder.resolve("machine"));
    this.log = folder.resolve("log");
  }

  /// Takes the working folder, and one fault per run, as arguments.
  public static void main(String... arguments) throws IOException {
    Soak soak = new Soak(Path.of(arguments[0]));
    soak.make();
    // `labrys clean` runs in this JVM, and searches this directory for leftovers.
    System.setProperty("java.io.tmpdir", soak.machine.resolve("tmp").toString());
    UntouchedFiles untouched = UntouchedFiles.create(soak.machine.resolve("untouched"), soak.seed);
    for (int number = 1; number < arguments.length; number++) {
      soak.perform(FaultKind.valueOf(arguments[number]), number);
      soak.remount();
      untouched.requireIntact();
    }
    System.out.printf(
        "%d runs: %s; nothing left behind, other files intact%n",
        arguments.length - 1, soak.counts);
  }

  private void make() throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(BYTES);
    }
    ExternalCommand.run("mkfs.ext4", "-q", "-F", image.toString());
    mount();
    Files.createDirectory(machine.resolve("tmp"));
    // Hide the network namespaces of other processes from `ip`.
    Path names = Files.createDirectories(Path.of("/run/netns"));
    ExternalCommand.run("mount", "-t", "tmpfs", "tmpfs", names.toString());
  }

  private void mount() throws IOException {
    ExternalCommand.run("mount", "-o", "loop", image.toString(), machine.toString());
  }

  private void remount() throws IOException {
    ExternalCommand.run("umount", machine.toString());
    ExternalCommand.run("e2fsck", "-f", "-n", image.toString());
    mount();
  }

  private void perform(FaultKind kind, int number) throws IOException {
    MachineInspection inspection = new MachineInspection(machine);
    // Each kind is killed in one round and not in the next.
    boolean isKilled = (kind.ordinal() + (number - 1) / FaultKind.values().length) % 2 == 0;
    int millis = isKilled ? random.nextInt(KILLED_WITHIN_MILLIS) : MAX_MILLIS;
    String end = end(run(millis, arguments(kind)), isKilled);
    boolean hasInjectedFault = hasInjectedFault();
    inspection.recordNetworks();
    requireSuccess("clean");
    inspection.requireNone();
    RunStore.deleteUnstarted(machine.resolve("runs"), Instant.now().plus(RunStore.STARTUP_GRACE));
    RunStore.prune(RunStore.list(machine.resolve("runs")), 0);
    // The index of all runs is meant to outlast them.
    Files.deleteIfExists(machine.resolve("runs").resolve(IndexRowUpdater.PAGE));
    inspection.requireNoFiles();
    counts.merge(end, 1, Integer::sum);
    if (hasInjectedFault) {
      counts.merge("with a fault", 1, Integer::sum);
    }
    System.out.printf(
        "%d %s: %s%s%n", number, kind, end, isKilled ? " at %d ms".formatted(millis) : "");
    if (end.equals("invalid") && !FORGETTING.contains(kind)) {
      throw new IOException("a correct Raft was reported as invalid: " + Files.readString(log));
    }
  }

  private String[] arguments(FaultKind kind) {
    boolean takesKernel = kind == FaultKind.LOSE_PACKETS;
    return new String[] {
      "run",
      "--nodes=3",
      "--deploy=" + (IN_CONTAINERS.contains(kind) ? "containers" : "processes"),
      "--workload=register",
      "--clients=3",
      "--rate=100",
      "--time=5s",
      "--recovery=10s",
      "--seed=" + random.nextInt(1_000_000),
      "--links=" + (takesKernel ? "kernel" : "proxies"),
      "--faults=%s:interval=100ms,duration=500ms..1500ms%s".formatted(kind, option(kind))
    };
  }

  /// Returns the options of a fault that have no default.
  private static String option(FaultKind kind) {
    return kind == FaultKind.CUT || kind == FaultKind.FLAP ? ",links=n1<>n2" : "";
  }

  private String end(int exitCode, boolean isKilled) throws IOException {
    if (exitCode == KILLED && isKilled) {
      return "killed";
    }
    // An unsupported fault is rejected before the run has a folder.
    if (exitCode == ExitCode.UNAVAILABLE.code()
        && RunStore.list(machine.resolve("runs")).isEmpty()) {
      System.out.println(said());
      return "not possible here";
    }
    return ExitCode.byCode().stream()
        .filter(each -> each.code() == exitCode && !each.isError())
        .map(ExitCode::word)
        .findFirst()
        .orElseThrow(() -> new IOException("a run ended with %d: %s".formatted(exitCode, said())));
  }

  /// Whether a fault began before the run ended.
  private boolean hasInjectedFault() throws IOException {
    try (Stream<Path> runs = Files.list(Files.createDirectories(machine.resolve("runs")))) {
      for (Path run : runs.toList()) {
        if (hasSetup(new RunFolder(run).history())) {
          return !new RunFolder(run).injectedFaults().timedFaults().isEmpty();
        }
      }
    }
    return false;
  }

  /// Whether the first two lines, the header and the setup, were written before the run ended.
  private static boolean hasSetup(Path history) throws IOException {
    return Files.exists(history)
        && Files.readString(history, StandardCharsets.ISO_8859_1)
                .chars()
                .filter(each -> each == '\n')
                .count()
            >= 2;
  }

  private void requireSuccess(String... arguments) throws IOException {
    CommandLineResult result = CommandLineResult.in(machine, arguments);
    if (result.exitCode() != 0) {
      throw new IOException("%s: %s".formatted(List.of(arguments), result));
    }
  }

  private String said() {
    try {
      return Files.readString(log);
    } catch (IOException unreadable) {
      return unreadable.toString();
    }
  }

  /// Starts a run, and kills it after `millis`.
  private int run(int millis, String... arguments) throws IOException {
    List<String> command = AbandonedRun.java(Labrys.class, arguments);
    command.add(1, "-Djava.io.tmpdir=" + machine.resolve("tmp"));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(machine.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());

    Process process = builder.start();
    try {
      if (!process.waitFor(millis, TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
      }
      return process.waitFor();
    } catch (InterruptedException stop) {
      process.destroyForcibly();
      throw new InterruptedIOException("a soak was interrupted");
    }
  }
}
