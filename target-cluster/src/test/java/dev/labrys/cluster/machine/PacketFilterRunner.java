package dev.labrys.cluster.machine;

import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.host.HostLease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// A [KillableRunner] with a packet filter in the network namespace that its argument names.
final class PacketFilterRunner {
  private PacketFilterRunner() {}

  public static void main(String... arguments) throws IOException {
    PacketFilter.on(new Bridge("unused", Optional.of(Path.of(arguments[0]))), HostLease.local())
        .replace(List.of(PacketFilterTest.cut("192.0.2.1")), new LinkedHashMap<>());
    KillableRunner.awaitKill();
  }
}
