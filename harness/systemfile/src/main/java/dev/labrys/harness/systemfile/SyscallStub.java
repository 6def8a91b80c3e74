package dev.labrys.harness.systemfile;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.harness.systemfile.artifacts.Memo;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.simulator.NodeDevices;
import dev.labrys.simulator.api.NotSimulatedException;
import dev.labrys.simulator.jvm.JvmRuntime;
import dev.labrys.simulator.linux.Machine;
import dev.labrys.simulator.linux.SharedMachineConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Provides the program that traps the system calls of simulated binaries.
public final class SyscallStub {
  private static final long PROBE_NANOS = 1_000_000_000;

  /// The answer is the same for the whole life of this JVM.
  private static final Memo<String, Path> FOLDER = new Memo<>();

  private SyscallStub() {}

  /// Copies the stub into a directory of the release archive, provided that it works here.
  public static void main(String[] arguments) throws IOException {
    Optional<String> obstacle = obstacle();
    if (obstacle.isPresent()) {
      System.err.println("labrys: warning: the archive has no stub: " + obstacle.get());
      return;
    }
    Path target = Files.createDirectories(Path.of(arguments[0]));
    for (String name : List.of("stub", "vdso.so")) {
      Files.copy(
          FOLDER.get("", SyscallStub::prepare).resolve(name),
          target.resolve(name),
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /// Returns why binaries can't be simulated on this machine; empty if they can.
  public static Optional<String> obstacle() {
    try {
      Path _ = FOLDER.get("", SyscallStub::prepare);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  static Path folder(String system) throws NotSimulatedException {
    try {
      return FOLDER.get("", SyscallStub::prepare);
    } catch (IOException e) {
      throw new NotSimulatedException(system, e);
    }
  }

  /// Builds the stub unless the release archive has it, and runs a shell with it.
  private static Path prepare() throws IOException {
    String platform = System.getProperty("os.name") + " on " + System.getProperty("os.arch");
    if (!platform.equals("Linux on amd64")) {
      throw new IOException("simulating a binary needs Linux on x86-64, but this is " + platform);
    }
    try {
      Path bundled = JvmRuntime.code().resolveSibling("../libexec").normalize();
      Path folder = Files.isExecutable(bundled.resolve("stub")) ? bundled : Builds.stub();
      try (Machine machine =
          new Machine(
              1,
              new SharedMachineConfig(() -> folder, new LinkedHashMap<>(), List.of()),
              new Seed(0).stream("machine"),
              0,
              new NodeDevices(_ -> {}, _ -> {}))) {
        machine.volume.mount(List.of());
        List<String> output = new ArrayList<>();
        machine.start(List.of("/bin/sh", "-c", "echo ready"), Map.of(), output::add);
        machine.runUntil(PROBE_NANOS);
        if (!output.contains("ready")) {
          throw new IOException(
              "a simulated shell does not run, perhaps because this machine forbids"
                  + " process_vm_readv");
        }
      }
      return folder;
    } catch (AdapterException | SystemMissingException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
