package dev.labrys.harness.systemfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.credentials.Tls;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import dev.labrys.cluster.keyvalue.line.SocketDialer;
import dev.labrys.harness.systemfile.access.Gateway;
import dev.labrys.history.Value;
import dev.labrys.history.record.NodeStatus;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(60)
@Isolated("One test terminates every shell that this process has just started.")
final class GatewayTest {
  @AutoClose private final Workspace workspace = new Workspace();

  private static final NodeId N1 = NodeId.numbered(1);
  private static final String ANSWER = "ok leader 5\n";

  /// Accepts connections on the port given, and answers the first bytes on each.
  public static void main(String... arguments) throws IOException {
    try (ServerSocket listener =
        new ServerSocket(Integer.parseInt(arguments[0]), 0, InetAddress.getLoopbackAddress())) {
      while (true) {
        Socket client = listener.accept();
        Thread.ofVirtual().start(() -> answer(client));
      }
    }
  }

  private static void answer(Socket client) {
    try (client) {
      if (client.getInputStream().read(new byte[100]) > 0) {
        client.getOutputStream().write(ANSWER.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException gone) {
      // This was only a probe of the port.
    }
  }

  private static List<String> command(Address listen) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp",
        System.getProperty("java.class.path"),
        GatewayTest.class.getName(),
        Integer.toString(listen.port()));
  }

  @Test
  void gatewayServesUntilItIsClosed() throws IOException {
    Gateway gateway =
        Gateway.start(GatewayTest::command, Map.of(), Credentials.NONE, Runbook.DEFAULT_TIMEOUT);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    try (LineConnection client =
        LineConnection.open(SocketDialer.PLAIN, "n1", gateway.address(), deadline)) {
      assertThat(client.send("status", deadline)).isEqualTo("leader 5");
    }

    gateway.close();

    assertThat(gateway.process().isAlive()).isFalse();
    assertThat(gateway.address().isOpen()).isFalse();
  }

  private Program programWithGateway(Path folder) throws IOException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path file = folder.resolve("mystore.yaml");
    Files.writeString(
        file,
        """
        name: mystore
        start: mystore
        election-timeout: 1s
        gateway: ["%s", -cp, "%s", %s, "{listen-port}"]
        """
            .formatted(java, System.getProperty("java.class.path"), GatewayTest.class.getName()));
    return workspace.program(
        Systems.named(file.toString()), SystemSettings.of(Deployment.PROCESSES));
  }

  /// A gateway also answers while its node is down.
  @Test
  void errorsAttributeRepliesToTheGateway(@TempDir Path folder) throws IOException {
    Program program = programWithGateway(folder);
    Address down = new Address("127.0.0.1", 9);
    Action cas =
        new Action("register", "cas", Value.of(1), Value.sequence(Value.of(1), Value.of(2)));

    try (Closeable _ = (Closeable) program;
        Client client = program.client(new TreeMap<>(Map.of(N1, down)), Client.Routing.LEADER)) {
      assertThat(client.invoke(cas, Duration.ofSeconds(30)).remark())
          .contains("the gateway of n1 answered 'ok leader 5'");
    }
  }

  @Test
  void gatewayReportsTheStatusOfItsNode(@TempDir Path folder) throws IOException {
    Address own = new Address("127.0.0.1", 9);
    Address proxy = new Address("127.0.0.1", 10);
    Program program = programWithGateway(folder);

    try (Closeable _ = (Closeable) program) {
      Optional<NodeStatus> early = program.status(new NodeAt(N1, own), Program.STATUS_TIMEOUT);
      program.client(new TreeMap<>(Map.of(N1, proxy)), Client.Routing.LEADER).close();

      assertThat(early).isEmpty();
      Optional<NodeStatus> leading = Optional.of(new NodeStatus(true, 5, -1));
      assertThat(
              Await.until(
                  Duration.ofSeconds(30),
                  () ->
                      program.status(new NodeAt(N1, own), Program.STATUS_TIMEOUT).equals(leading)))
          .isTrue();
    }
  }

  /// `timeout` and service managers send SIGTERM to all processes of a runner.
  @Test
  void gatewayDoesNotOutliveTerminatedShell() throws IOException {
    List<ProcessHandle> others = ProcessHandle.current().descendants().toList();
    Gateway gateway =
        Gateway.start(GatewayTest::command, Map.of(), Credentials.NONE, Runbook.DEFAULT_TIMEOUT);
    List<ProcessHandle> processes =
        ProcessHandle.current().descendants().filter(process -> !others.contains(process)).toList();
    ProcessHandle serving =
        processes.stream().filter(process -> isOf(process, "java")).findFirst().orElseThrow();
    processes.stream().filter(process -> isOf(process, "sh")).forEach(ProcessHandle::destroy);

    gateway.close();

    serving.onExit().orTimeout(30, TimeUnit.SECONDS).join();
  }

  private static boolean isOf(ProcessHandle process, String program) {
    return process.info().command().filter(path -> path.endsWith(program)).isPresent();
  }

  @Test
  void reportsExitedGatewayWithLastOutput() {
    List<String> failing = List.of("sh", "-c", "echo there is no module etcd3; exit 3");

    assertThatThrownBy(() ->
            Gateway.start(listen -> failing, Map.of(), Credentials.NONE, Runbook.DEFAULT_TIMEOUT))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("exited during startup: there is no module etcd3");
  }

  @Test
  void gatewayGetsCredentialsInItsEnvironment(@TempDir Path folder) throws IOException {
    Path password = Files.writeString(folder.resolve("password"), "hunter2\n");
    Optional<Path> ca = Optional.of(Path.of("/ca.pem"));
    Credentials credentials =
        new Credentials(
            Optional.of(new Tls(ca, Optional.empty(), Optional.empty(), Optional.empty())),
            Optional.of(Credentials.Login.fromFile("tester", password)));
    String gateway =
        """
        name: mystore
        start: mystore
        election-timeout: 1s
        gateway: [sh, -c, "echo $LABRYS_TLS $LABRYS_TLS_CA $LABRYS_USER $LABRYS_PASSWORD"]
        credentials: [tls, password]
        """;
    SystemUnderTest system =
        SystemFileParser.parse(folder.resolve("mystore.yaml"), gateway, Optional.empty());
    Program program =
        workspace.program(
            system, SystemSettings.of(Deployment.RUNNING).forClients("", credentials));
    TreeMap<NodeId, Address> nodes = new TreeMap<>(Map.of(N1, new Address("127.0.0.1", 9)));

    assertThat(system.supportedCredentials()).isEqualTo(credentials.kinds());
    try (Closeable _ = (Closeable) program) {
      // Only the correct password is replaced by asterisks.
      assertThatThrownBy(() -> program.client(nodes, Client.Routing.LEADER))
          .hasMessageContaining("true /ca.pem tester ***");
    }
  }
}
