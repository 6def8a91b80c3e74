package dev.labrys.tools.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the root POM is the only source of the project's address and version.
@Tag("night-release")
final class SyncTest {
  private final Shell checkout = Shell.in(Path.of("../.."));

  @Test
  void everyCopyMatchesThePom() {
    checkout.output("tools/release/sync.py --check");
  }

  @Test
  void rewritesEveryCopy(@TempDir Path directory) {
    String address =
        checkout.output("tools/release/sync.py --print address").strip().replace("https://", "");
    String version = Archive.VERSION.replace("-SNAPSHOT", "");
    checkout.output("git ls-files | tar -cf - -T - | tar -xf - -C \"$1\"", directory);
    Shell copy = Shell.in(directory);
    copy.output("git init --quiet && git add --force --intent-to-add .");
    copy.output(
        "sed -i.bak \"s|$1|example.org/raft/labrys|; s|>$2<|>98.7.6<|\" pom.xml",
        address,
        Archive.VERSION);

    Shell.Result check = copy.run("tools/release/sync.py --check");
    copy.output("tools/release/sync.py");

    assertThat(check.exitCode()).isOne();
    assertThat(check.output()).contains("action.yml", "go.mod", "Cargo.toml", "pyproject.toml");
    assertThat(
            copy.run(
                    "git grep -F -e \"$1\" -e \"$2-SNAPSHOT\" -- ':!systems/*/bugs/tests/*'",
                    address,
                    version)
                .output())
        .isEmpty();
    assertThat(
            copy.run("git grep -iE \"labrys.*$1\" -- ':!*/src/test/*'", version.replace(".", "[.]"))
                .output())
        .isEmpty();
  }
}
