package dev.labrys.tools.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Checks the documents in the archive.
@Tag("night-release")
final class ContentsTest {
  private static final Pattern CODE =
      Pattern.compile("(?s)```.*?```|`[^`\n]*`|<code.*?</code>|<base .*?>");
  private static final Pattern LINK =
      Pattern.compile("(?:\\]\\(|(?:href|src|srcset)=\")(?![a-z]+:)([^()\"\\s]+)[)\"]");

  private final Path home = Archive.home();

  @Test
  void everyLinkResolves() throws IOException {
    assertThat(deadLinks(home)).isEmpty();
  }

  @Test
  void detectsDeadLinks(@TempDir Path root) throws IOException {
    Files.writeString(root.resolve("a.md"), "[a](b.html#x) [b](b.html#y) [c](..) `[d](code)`");
    Files.writeString(root.resolve("b.html"), "<a id=\"x\" href=\"#x\"><img src=\"c.png\">");

    assertThat(deadLinks(root)).containsExactly("a.md: b.html#y", "a.md: ..", "b.html: c.png");
  }

  @Test
  void commandInReadmeFindsTheBug(@TempDir Path directory) throws IOException {
    String command = Files.readString(home.resolve("README.md")).split("```(sh\n)?")[1];

    Shell.Result hunt = Archive.shellWithoutJdk(directory).run("\"$1\"/" + command, home);

    assertThat(hunt.output()).contains("Own-Term Commitment");
    assertThat(hunt.exitCode()).isOne();
  }

  @Test
  void everyJarIsInTheBillOfMaterialsAndTheNotices() throws IOException {
    JsonNode sbom = new ObjectMapper().readTree(home.resolve("sbom.cdx.json").toFile());
    String notices = Files.readString(home.resolve("licenses/THIRD-PARTY.txt"));
    List<String> jars = new ArrayList<>();
    for (JsonNode component : sbom.required("components")) {
      String name = component.required("name").asString();
      String version = component.required("version").asString();
      jars.add(name + "-" + version + ".jar");
      if (!name.startsWith("labrys-")) {
        assertThat(notices).contains(":" + name + ":" + version);
      }
    }

    assertThat(home.resolve("lib").toFile().list()).containsExactlyInAnyOrderElementsOf(jars);
    assertThat(home.resolve("licenses/EPL-2.0.txt")).isNotEmptyFile();
    assertThat(home.resolve("java/legal/java.base/LICENSE")).isNotEmptyFile();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  void containsTheNativePrograms() {
    assertThat(home.resolve("libexec/stub")).isExecutable();
    assertThat(home.resolve("libexec/tracer")).isExecutable();
    assertThat(home.resolve("libexec/vdso.so")).isNotEmptyFile();
  }

  private static List<String> deadLinks(Path root) throws IOException {
    List<Path> pages;
    try (Stream<Path> files = Files.walk(root)) {
      pages = files.filter(file -> file.toString().matches(".*\\.(md|html)")).sorted().toList();
    }
    List<String> dead = new ArrayList<>();
    for (Path page : pages) {
      String prose = CODE.matcher(Files.readString(page)).replaceAll("");
      for (String link : LINK.matcher(prose).results().map(match -> match.group(1)).toList()) {
        if (!resolves(root, page, URI.create(link))) {
          dead.add(root.relativize(page) + ": " + link);
        }
      }
    }
    return dead;
  }

  /// `LinksTest` checks the anchors of Markdown pages, which the archive does not change.
  private static boolean resolves(Path root, Path page, URI link) throws IOException {
    Path target = link.getPath().isEmpty() ? page : page.resolveSibling(link.getPath()).normalize();
    if (!target.startsWith(root) || !Files.exists(target)) {
      return false;
    }
    return link.getFragment() == null
        || link.getFragment().isEmpty()
        || !target.toString().endsWith(".html")
        || Files.readString(target).contains(" id=\"" + link.getFragment() + "\"");
  }
}
