package dev.labrys.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileTreesTest {
  @TempDir private Path folder;
  private Path tree;
  private Path elsewhere;

  @BeforeEach
  void plant() throws IOException {
    tree = Files.createDirectories(folder.resolve("tree"));
    elsewhere = Files.createDirectories(folder.resolve("elsewhere"));
    Files.writeString(elsewhere.resolve("kept"), "kept");
    Files.createDirectories(tree.resolve("a/b"));
    Files.writeString(tree.resolve("a/b/leaf"), "leaf");
    Files.createSymbolicLink(tree.resolve("a/link"), elsewhere);
  }

  @Test
  void copyMatchesSourceExactly() throws IOException {
    Path copy = Files.createDirectories(folder.resolve("copy"));
    Files.writeString(copy.resolve("old"), "old");

    FileTrees.copy(tree, copy);

    assertThat(copy).isDirectoryNotContaining("glob:**old");
    assertThat(copy.resolve("a/b/leaf")).hasContent("leaf");
    assertThat(copy.resolve("a/link")).isSymbolicLink();
  }

  @Test
  void copyOfMissingFolderIsEmpty() throws IOException {
    FileTrees.copy(folder.resolve("nothing"), tree);

    assertThat(tree).isEmptyDirectory();
  }

  @Test
  void keepsTargetOfSymbolicLink() throws IOException {
    FileTrees.delete(tree);

    assertThat(tree).doesNotExist();
    assertThat(elsewhere.resolve("kept")).hasContent("kept");
  }

  @Test
  void deletesSymbolicLinkWithoutFollowingIt() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), elsewhere);

    FileTrees.delete(link);

    assertThat(link).doesNotExist();
    assertThat(elsewhere.resolve("kept")).hasContent("kept");
  }

  /// Runs in a separate mount namespace, which disappears with the process.
  @Test
  @Tag("night-clusters")
  void doesNotDeleteAcrossMountPoints() throws Exception {
    Path place = Files.createDirectory(tree.resolve("a place"));
    String mount = "mount --bind \"$1\" \"$2\" || { echo SKIP; exit; }; shift 2; exec \"$@\"";
    List<String> command =
        List.of(
            "unshare",
            "--mount",
            "--",
            "/bin/sh",
            "-c",
            mount,
            "mount",
            elsewhere.toString(),
            place.toString(),
            ProcessHandle.current().info().command().orElseThrow(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Deleter.class.getName(),
            tree.toString());
    Process process = startOrSkip(command);

    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    Assumptions.assumeFalse(said.contains("SKIP"), said);
    assertThat(elsewhere.resolve("kept")).hasContent("kept");
    assertThat(tree.resolve("a/b/leaf")).hasContent("leaf");
    assertThat(said).contains(place + " is mounted");
  }

  private static Process startOrSkip(List<String> command) {
    try {
      return new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      return Assumptions.abort("mounting requires unshare (util-linux): " + e.getMessage());
    }
  }

  /// Deletes a tree, and prints the reason if it fails.
  static final class Deleter {
    private Deleter() {}

    public static void main(String... arguments) {
      try {
        FileTrees.delete(Path.of(arguments[0]));
      } catch (IOException e) {
        System.out.println(e.getMessage());
      }
    }
  }

  @Test
  void ignoresMissingTree() throws IOException {
    FileTrees.delete(folder.resolve("nothing"));

    assertThat(folder).isDirectoryContaining("glob:**tree");
  }
}
