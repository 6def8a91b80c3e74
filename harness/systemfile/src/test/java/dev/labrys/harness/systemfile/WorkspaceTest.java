package dev.labrys.harness.systemfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkspaceTest {
  private static final String STORE =
      """
      name: store
      election-timeout: 1s
      settings: {term: 1}
      start: "{build}/node"
      """;

  @TempDir private Path folder;

  @Test
  void buildsOnceAndDeletesTheBuildWhenClosed() throws IOException {
    SystemUnderTest system = system("build: [sh, -c, 'pwd >> {here}/builds']");
    Path log = folder.resolve("builds");
    for (int opened = 1; opened <= 2; opened++) {
      try (Workspace workspace = new Workspace()) {
        workspace.program(system, withTerm(1)).as(Program.Portable.class).hostPaths();
        workspace.program(system, withTerm(2)).as(Program.Portable.class).hostPaths();

        assertThat(Files.readAllLines(log)).hasSize(opened);
        assertThat(Path.of(Files.readAllLines(log).getLast())).exists();
      }
      assertThat(Path.of(Files.readAllLines(log).getLast())).doesNotExist();
    }
  }

  @Test
  @Tag("night-languages")
  void sharesAChildProcessAndStopsItWhenClosed() throws IOException {
    Files.writeString(
        folder.resolve("node.py"),
        """
        import os, sys, labrys
        with open(sys.argv[1], "a") as pids:
            print(os.getpid(), file=pids)
        labrys.serve(labrys.Node)
        """);
    SystemUnderTest system =
        system(
            """
            driver: adapter
            simulate: python3 -B {here}/node.py {here}/pids
            environment: {PYTHONPATH: "{labrys-simulator}/../sdk/python/src"}
            """);
    ProcessHandle child;
    try (Workspace workspace = new Workspace()) {
      workspace.simulated(system, withTerm(1)).open().close();
      workspace.simulated(system, withTerm(2)).open().close();

      List<String> pids = Files.readAllLines(folder.resolve("pids"));
      assertThat(pids).hasSize(1);
      child = ProcessHandle.of(Long.parseLong(pids.getFirst())).orElseThrow();
    }
    assertThat(child.isAlive()).isFalse();
  }

  @Test
  void givesEachNodeItsOwnValueOfASetting() throws IOException {
    Files.writeString(
        folder.resolve("node.sh"),
        """
        exec <"$LABRYS_INPUT" >"$LABRYS_OUTPUT"
        echo labrys 1
        while read -r line; do printf 'print %s\\ndone\\n' "${line##* }"; done
        """);
    Path file =
        Files.writeString(
            folder.resolve("mixed.yaml"),
            """
            name: mixed
            election-timeout: 1s
            settings: {term: {default: 1, type: per-node}}
            driver: adapter
            simulate: sh {here}/node.sh
            """);
    List<Output> outputs = new ArrayList<>();
    try (Workspace workspace = new Workspace();
        Nodes nodes = workspace.simulated(Systems.named(file.toString()), withTerm(1)).open()) {
      for (int node = 1; node <= 3; node++) {
        nodes.step(
            node,
            0,
            new Input.Start(node, 0, List.of(1), Map.of("term", "5/6"), new TreeMap<>()),
            outputs::add);
      }
    }

    assertThat(outputs)
        .containsExactly(
            new Output.Print("term=5"), new Output.Print("term=6"), new Output.Print("term=5"));
  }

  @Test
  void loadsTheClientThatTheBuildCompiles() throws IOException {
    Files.writeString(
        folder.resolve("Clients.java"),
        """
        import dev.labrys.cluster.*;
        import dev.labrys.cluster.keyvalue.line.*;
        import java.util.*;

        public class Clients implements ClientFactory {
          public Client client(SequencedMap<NodeId, Address> n, Client.Routing r, SystemSettings s) {
            throw new UnsupportedOperationException("a client of " + n + " with " + s.options());
          }

          public Optional status(Address node, SystemSettings settings) {
            return LineStatus.parse("leader " + settings.options().text("term"));
          }
        }
        """);
    SystemUnderTest system =
        system(
            """
            build: "{java-home}/bin/javac -cp {labrys-classpath} -d . {here}/Clients.java"
            client: {class: Clients, classpath: ["{build}"]}
            """);
    NodeId node = NodeId.numbered(1);
    Address address = new Address("127.0.0.1", 9);
    try (Workspace workspace = new Workspace()) {
      Program program = workspace.program(system, withTerm(7));

      assertThat(
              program
                  .status(new NodeAt(node, address), Program.STATUS_TIMEOUT)
                  .orElseThrow()
                  .term())
          .isEqualTo(7);
      assertThatThrownBy(
              () -> program.client(new TreeMap<>(Map.of(node, address)), Client.Routing.LEADER))
          .hasMessage("a client of {n1=127.0.0.1:9} with term=7");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Missing", "java.lang.Object"})
  void rejectsAnUnusableClientBeforeNodesStart(String name) throws IOException {
    SystemUnderTest system = system("client: {class: %s}".formatted(name));
    try (Workspace workspace = new Workspace()) {
      assertThatThrownBy(
              workspace.program(system, withTerm(1)).as(Program.Portable.class)::hostPaths)
          .isInstanceOf(InvalidInputException.class)
          .hasMessageContainingAll(name, "ClientFactory");
    }
  }

  private SystemUnderTest system(String fields) throws IOException {
    return Systems.named(
        Files.writeString(folder.resolve("store.yaml"), STORE + fields).toString());
  }

  private static SystemSettings withTerm(int term) {
    return SystemSettings.of(Deployment.PROCESSES).with(Settings.of("term=" + term));
  }
}
