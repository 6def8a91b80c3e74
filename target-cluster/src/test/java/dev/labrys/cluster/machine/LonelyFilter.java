package dev.labrys.cluster.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A [LonelyRunner] with a packet filter in the network namespace that its argument names.
final class LonelyFilter {
  private LonelyFilter() {}

  public static void main(String... arguments) throws IOException {
    KernelLinks links = KernelLinks.begin();
    links.onBridge(Optional.of(Path.of(arguments[0])));
    LonelyRunner.waitForTheEnd();
  }
}
