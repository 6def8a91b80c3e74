package dev.labrys.cluster.container;

import dev.labrys.cluster.host.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.spi.ToolProvider;

/// The base image [ImageBuild#LOCAL_BASE]: the running JDK, reduced by `jlink`.
final class JavaBase {

  /// The modules that servers and diagnostic tools need.
  private static final String MODULES =
      "java.base,java.logging,java.management,java.net.http,jdk.httpserver,jdk.jcmd,jdk.jfr,"
          + "jdk.management,jdk.net,jdk.unsupported";

  private JavaBase() {}

  /// Builds the image if it is missing, or was built from another JDK. Synchronized because `jlink`
  /// fails if it is run twice at the same time in a JVM.
  static synchronized void ensure(ImageBuild images) throws IOException {
    Fingerprint java =
        new Fingerprint().add(MODULES).add(Path.of(System.getProperty("java.home"), "release"));
    ScratchImage.ensure(images, ImageBuild.LOCAL_BASE, "base.Dockerfile", java, JavaBase::populate);
  }

  private static void populate(Path root) throws IOException {
    link(root.resolve("opt/java"));
    if (ScratchImage.libraries(ImageBuild.LOCAL_BASE, root).isEmpty()) {
      throw new ContainersUnavailable(
          "%s can only be built on Linux: use %s"
              .formatted(ImageBuild.LOCAL_BASE, ImageBuild.OFFICIAL_BASE));
    }
  }

  private static void link(Path java) throws IOException {
    Files.createDirectories(java.getParent());
    Optional<ToolProvider> jlink = ToolProvider.findFirst("jlink");
    if (jlink.isEmpty()) {
      // The runtime of a release has no jlink and is already minimal.
      FileTrees.copy(Path.of(System.getProperty("java.home")), java);
      return;
    }
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    // A class data sharing archive halves the startup time.
    int status =
        jlink
            .get()
            .run(
                out,
                out,
                "--add-modules",
                MODULES,
                "--generate-cds-archive",
                "--no-header-files",
                "--no-man-pages",
                "--output",
                java.toString());
    if (status != 0) {
      throw new IOException(
          "jlink failed with exit code %d: %s".formatted(status, output.toString().strip()));
    }
  }
}
