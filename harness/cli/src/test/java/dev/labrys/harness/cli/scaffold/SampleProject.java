package dev.labrys.harness.cli.scaffold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// A user's project in a temporary directory.
record SampleProject(Path root) {
  void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text);
  }

  void writePom(String name, String artifact, String content) throws IOException {
    write(
        name,
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>example</groupId>
          <artifactId>%s</artifactId>
          <version>1-SNAPSHOT</version>
          %s
        </project>
        """
            .formatted(artifact, content));
  }

  String read(String name) throws IOException {
    return Files.readString(root.resolve(name));
  }

  void replace(String name, String old, String text) throws IOException {
    assertThat(read(name)).contains(old);
    write(name, read(name).replace(old, text));
  }

  /// Creates an adapter in a directory of the project, and returns the output.
  String join(String directory) {
    CommandLineResult result =
        CommandLineResult.in(root.resolve(directory), "systems", "new", "labrys", "--simulated");
    assertThat(result.exitCode()).as(result.err()).isZero();
    return result.out();
  }

  /// Copies the profile that [#join] has printed into the POM.
  void paste(String output) throws IOException {
    String profile = output.substring(output.indexOf("<profile>"), output.indexOf("</profile>"));
    replace("pom.xml", "</project>", "<profiles>" + profile + "</profile></profiles></project>");
  }

  /// Runs a shell command in which `$LABRYS` is the code under test, and returns its output.
  String run(int expectedExitCode, String command) throws IOException, InterruptedException {
    write(
        "launcher",
        "#!/bin/sh\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' dev.labrys.harness.cli.Labrys \"$@\""
            .formatted(System.getProperty("java.home"), System.getProperty("java.class.path")));
    Files.setPosixFilePermissions(
        root.resolve("launcher"), PosixFilePermissions.fromString("rwx------"));
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", command + " >output 2>&1").directory(root.toFile());
    builder.environment().put("LABRYS", root.resolve("launcher").toString());
    builder.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
    Process process = builder.start();
    try {
      assertThat(process.waitFor()).as("%s", read("output")).isEqualTo(expectedExitCode);
      return read("output");
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
