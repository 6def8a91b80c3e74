package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Hunts in a small threaded Raft that has the interface of the Rust version of the MIT labs.
@Tag("night-languages")
@Timeout(600)
final class RustLabTest {
  private static final Path SOLUTION = Path.of("src/test/resources/rust-lab").toAbsolutePath();

  @TempDir private Path tree;

  @BeforeEach
  void copySolution() throws IOException {
    try (Stream<Path> files = Files.walk(SOLUTION)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, tree.resolve(SOLUTION.relativize(file)));
      }
    }
  }

  @Test
  void correctSolutionPasses() {
    assertThat(labrys("hunt . --seed 1 --runs 4", 0)).contains("not tested: snapshots");
  }

  @Test
  void findsALogThatIsNotSaved() throws IOException {
    edit("raft/src/raft/mod.rs", "encode(&header, &self.log)", "encode(&header, &[])");

    assertThat(labrys("hunt . --seed 1 --runs 20 --fail-fast --no-shrink", 1))
        .contains("State Machine Safety");
  }

  @Test
  void checksVotesOnlyIfItCanDecodeThem() throws IOException {
    String run = "run . --deploy simulation --seed 1 --nodes 3 --time 5s --rate 20 --faults none";
    assertThat(labrys(run, 0)).containsPattern("invariants checked.*Vote Durability");

    edit("raft/src/lib.rs", "vote_granted", "agrees");

    assertThat(labrys(run, 0)).containsPattern("invariants not checked.*Vote Durability");
  }

  @Test
  void findsASecondVoteInOneTerm() throws IOException {
    edit("raft/src/raft/mod.rs", "raft.vote.is_none() && ", "");

    // The same bug violates other invariants too, and one of those may be found first.
    assertThat(labrys("hunt . --seed 1 --runs 20 --no-shrink", 1))
        .containsPattern("(?m)^\\d+\\. Vote Durability");
  }

  @Test
  void runsTheEditionWithFutures01() throws IOException {
    String rpc = "labrpc/src/lib.rs";
    edit("labrpc/Cargo.toml", "futures.workspace = true", "futures = \"0.1\"");
    edit("raft/Cargo.toml", "futures.workspace = true", "futures = \"0.1\"");
    edit("raft/src/raft/mod.rs", "futures::channel", "futures::sync");
    edit(rpc, "futures::channel", "futures::sync");
    edit(rpc, "std::future::Future", "futures::Future");
    edit(rpc, "use futures::executor::block_on;", "");
    edit(rpc, "block_on(", "Future::wait(");
    edit(rpc, "Output = ()", "Item = (), Error = ()");
    edit(rpc, "Ready<Result<Vec<u8>>>", "FutureResult<Vec<u8>, Error>");

    assertThat(
            labrys(
                "run . --deploy simulation --seed 1 --nodes 3 --time 5s --rate 20 --faults none",
                0))
        .startsWith("VALID");
  }

  @Test
  void refusesToRunTheCoursesTests() {
    assertThat(labrys("lab . 2A", 64)).contains("is in Rust");
  }

  private void edit(String name, String from, String to) throws IOException {
    Path file = tree.resolve(name);
    Files.writeString(file, Files.readString(file).replace(from, to));
  }

  private String labrys(String arguments, int exitCode) {
    CommandLineResult result = CommandLineResult.in(tree, arguments.split(" ", -1));
    String output = result.out() + result.err();
    assertThat(result.exitCode()).as(output).isEqualTo(exitCode);
    return output;
  }
}
