package dev.labrys.tools.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the archive in a root directory that has only a shell, a few POSIX utilities and the C
/// library.
@Tag("night-release")
final class ArchiveTest {
  private static final Pattern LIBRARY = Pattern.compile("/\\S+");

  @TempDir private Path root;

  @Test
  void runsWithOnlyTheArchive() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "only root can change the root");
    String archive = System.getProperty("labrys.archive", "");
    output(List.of("tar", "-xzf", archive, "-C", root.toString()));
    Path home;
    try (Stream<Path> unpacked = Files.list(root)) {
      home = unpacked.findFirst().orElseThrow();
    }
    install(
        Stream.of("sh env readlink mkdir cat cut date sed grep find sleep sort rm mv".split(" "))
            .map(name -> "/bin/" + name)
            .toList());
    for (String needsLibraries : List.of("bin/java", "lib/server/libjvm.so", "lib/libnio.so")) {
      install(List.of(home.resolve("java").resolve(needsLibraries).toString()));
    }
    for (String folder : List.of("proc", "dev", "tmp")) {
      Files.createDirectories(root.resolve(folder));
    }

    String version = inside("/%s/bin/labrys --version".formatted(home.getFileName()));
    String run =
        inside(
            "cd /tmp && /%s/bin/labrys run --nodes 3 --workload register --time 5s --faults none --verbose"
                .formatted(home.getFileName()));

    assertThat(version).startsWith("labrys ");
    assertThat(run).contains("VALID  ", "/bin/labrys replay ");
  }

  /// Copies programs and their shared libraries.
  private void install(List<String> programs) throws Exception {
    for (String program : programs) {
      List<String> files = new ArrayList<>();
      if (!Path.of(program).startsWith(root)) {
        files.add(program);
      }
      Matcher library = LIBRARY.matcher(output(List.of("ldd", program)));
      while (library.find()) {
        if (!Path.of(library.group()).startsWith(root)) {
          files.add(library.group());
        }
      }
      for (String file : files) {
        Path copy = root.resolve(file.substring(1));
        Files.createDirectories(copy.getParent());
        if (!Files.exists(copy)) {
          Files.copy(Path.of(file).toRealPath(), copy);
        }
      }
    }
  }

  private String inside(String command) throws Exception {
    String mounted =
        "mount --rbind /proc \"$0/proc\" && mount --rbind /dev \"$0/dev\""
            + " && exec chroot \"$0\" /bin/sh -c \"$1\"";
    return output(List.of("unshare", "--mount", "sh", "-c", mounted, root.toString(), command));
  }

  /// Runs a command and returns its output.
  private static String output(List<String> command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    Process process = builder.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("output of %s:%n%s", command, said).isZero();
    return said;
  }
}
