package dev.labrys.harness.systemfile;

import dev.labrys.cluster.host.BuildCache;
import dev.labrys.sdk.ProtocolServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/// Finds `labrys-sdk`, which Labrys itself uses too.
final class JavaSdk {
  static final String JAR = "labrys-sdk.jar";
  private static final String PACKAGE = "dev/labrys/sdk";

  private JavaSdk() {}

  /// Returns the jar. If Labrys runs from class files, as in an IDE, they are packed first, because
  /// Maven accepts only a file.
  static Path jar(BuildCache cache) throws IOException {
    Path code =
        Path.of(
            URI.create(
                ProtocolServer.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toString()));
    if (Files.isRegularFile(code)) {
      return code;
    }
    String key = Builds.fingerprint(List.of(code.resolve(PACKAGE)));
    return cache.computeIfAbsent("sdk", key, empty -> pack(code, empty.resolve(JAR))).resolve(JAR);
  }

  private static void pack(Path classes, Path jar) throws IOException {
    String[] arguments = {"cf", jar.toString(), "-C", classes.toString(), PACKAGE};
    if (ToolProvider.findFirst("jar").orElseThrow().run(System.err, System.err, arguments) != 0) {
      throw new IOException("cannot create " + jar);
    }
  }
}
