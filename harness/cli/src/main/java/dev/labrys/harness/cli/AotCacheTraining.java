package dev.labrys.harness.cli;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.sdk.ProtocolServer;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// The workload from which the launcher creates the JVM's ahead-of-time cache. It runs the common
/// commands briefly, in a temporary directory, and ignores their results.
final class AotCacheTraining {
  private static final String ADAPTER =
      """
      name: adapter
      driver: adapter
      simulate: ["{java-home}/bin/java", -XX:TieredStopAtLevel=1, -cp, "{labrys-classpath}", %s, serve]
      election-timeout: 200ms
      """
          .formatted(AotCacheTraining.class.getName());

  private static final String STALE_READ =
      """
      INFO  jepsen.util - 0 :invoke :write 1
      INFO  jepsen.util - 0 :ok :write 1
      INFO  jepsen.util - 1 :invoke :cas [1 2]
      INFO  jepsen.util - 2 :invoke :write 1
      INFO  jepsen.util - 3 :invoke :write 3
      INFO  jepsen.util - 3 :info :write :timed-out
      INFO  jepsen.util - 2 :ok :write 1
      INFO  jepsen.util - 1 :ok :cas [1 2]
      INFO  jepsen.util - 0 :invoke :read nil
      INFO  jepsen.util - 0 :ok :read %s
      """;

  private static final List<String> COMMANDS =
      List.of(
          "--help",
          "check valid.log invalid.log --model cas-register",
          "convert invalid.log invalid.edn",
          "check invalid.edn --model cas-register",
          "hunt adapter.yaml --runs 1 --seed 1 --no-shrink --scenario failover",
          "hunt --runs 2 --seed 1 --no-shrink",
          "hunt --set mutant=reads-locally --runs 1 --seed 9 --no-shrink");

  private AotCacheTraining() {}

  /// With an argument, it is the adapter of the training, whose nodes reject every request.
  public static void main(String[] arguments) throws IOException {
    if (arguments.length > 0) {
      ProtocolServer.serve(
          () ->
              (_, input, outputs) -> {
                if (input instanceof Input.Request request) {
                  outputs.accept(Output.Reply.fail(request.id(), "training"));
                }
              },
          Set.of());
      return;
    }
    Path folder = new TemporaryFolders().create("training");
    try {
      Files.writeString(folder.resolve("adapter.yaml"), ADAPTER);
      Files.writeString(folder.resolve("valid.log"), STALE_READ.formatted(2));
      Files.writeString(folder.resolve("invalid.log"), STALE_READ.formatted("nil"));
      Terminal.Streams streams = new Terminal.Streams(System.in, System.out, System.err);
      COMMANDS.forEach(
          command -> Labrys.run(new Terminal(streams, Set.of(), folder), command.split(" ")));
    } finally {
      FileTrees.delete(folder);
    }
    System.exit(0);
  }
}
