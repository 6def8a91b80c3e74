package dev.labrys.simulator.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JavaCommandTest {
  @Test
  void separatesPropertiesAndDropsTuning(@TempDir Path classes) throws IOException {
    assertThat(
            JavaCommand.parse(
                List.of(
                    "java", "-Xmx1g", "-ea", "-Da=b=c", "-cp", classes.toString(), "Main", "-Dx")))
        .isEqualTo(
            new JavaCommand(
                List.of("-ea"), List.of(classes), Map.of("a", "b=c"), List.of("Main", "-Dx")));
  }

  @Test
  void followsTheManifestOfAJar(@TempDir Path folder) throws IOException {
    Path jar = folder.resolve("server.jar");
    Path library = Files.createDirectory(folder.resolve("lib"));
    String manifest = "Manifest-Version: 1.0\nMain-Class: Main\nClass-Path: lib/ missing.jar\n";
    new JarOutputStream(
            Files.newOutputStream(jar),
            new Manifest(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8))))
        .close();

    assertThat(JavaCommand.parse(List.of("java", "-jar", jar.toString(), "n1")))
        .isEqualTo(
            new JavaCommand(List.of(), List.of(jar, library), Map.of(), List.of("Main", "n1")));
  }

  @Test
  void rejectsAgentsAndSourceFiles() {
    assertThatThrownBy(() -> JavaCommand.parse(List.of("java", "-javaagent:a.jar", "Main")))
        .hasMessageContaining("-javaagent");
    assertThatThrownBy(() -> JavaCommand.parse(List.of("java", "Main.java")))
        .hasMessageContaining("compiled classes");
  }

  @Test
  void needsJdk25OnLinux() {
    assertThat(JvmRuntime.obstacle("Linux", 25)).isEmpty();
    assertThat(JvmRuntime.obstacle("Linux", 26)).isPresent();
    assertThat(JvmRuntime.obstacle("Mac OS X", 25)).isPresent();
  }
}
