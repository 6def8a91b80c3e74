package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.credentials.Tls;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a real etcd that requires TLS, client certificates and passwords.
@Tag("night-clusters")
@Timeout(300)
final class SecuredClusterTest {
  private static final String TLS = "tls: {ca: ca.pem, cert: client.pem, key: client.key}\n";
  private static final String LOGIN = "user: tester\npassword-file: password\n";
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final List<SecuredEtcd> STARTED = new ArrayList<>();

  @TempDir private static Path secrets;
  @TempDir private Path folder;

  @BeforeAll
  static void startEtcd() throws IOException {
    Certificates.generate(secrets);
    Files.writeString(secrets.resolve("wrong"), "incorrect");
    STARTED.add(new SecuredEtcd(secrets, 3));
    STARTED.getFirst().start();
  }

  @AfterAll
  static void stopEtcd() {
    STARTED.forEach(SecuredEtcd::close);
  }

  private static String clusterFile(String fields, Object... clients) throws IOException {
    StringBuilder text = new StringBuilder("name: secured\nsystem: etcd\n" + fields + "nodes:\n");
    for (int i = 0; i < clients.length; i++) {
      text.append("  n%d: {client: \"%s\"}\n".formatted(i + 1, clients[i]));
    }
    return Files.writeString(Files.createTempFile(secrets, "cluster", ".yaml"), text).toString();
  }

  private static String wholeCluster(String fields) throws IOException {
    return clusterFile(
        TLS + LOGIN + fields,
        Stream.of(0, 1, 2).map(i -> "https://" + STARTED.getFirst().client(i)).toArray());
  }

  private CommandLineResult on(String file, String command) {
    Stream<String> words = Stream.concat(Stream.of(command.split(" ")), Stream.of(file));
    return CommandLineResult.in(folder, words.toArray(String[]::new));
  }

  private CommandLineResult check(String fields, Object client) throws IOException {
    return CommandLineResult.in(folder, "systems", "check", clusterFile(fields, client));
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "sec1", "pkcs1", "named"})
  void everyKeyFormatIsAccepted(String name) throws IOException {
    String tls = "tls: {ca: ca.pem, cert: %s.pem, key: %1$s.key, server-name: n1.etcd.test}\n";

    CommandLineResult checked = check(tls.formatted(name) + LOGIN, STARTED.getFirst().client(0));

    assertThat(checked.exitCode()).as(checked.toString()).isZero();
    assertThat(checked.out()).containsPattern("(leads|follows in) term");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ca: ca                           | ca: other-ca                   | is not trusted
          ca: ca.pem,                      | ''                             | is not trusted
          }                                | , server-name: a.b.etcd.test}  | not for a.b.etcd.test
          }                                | , server-name: 127.0.0.2}      | not for 127.0.0.2
          client                           | expired                        | client certificate expired
          client                           | foreign                        | rejected the client
          , cert: client.pem, key: client.key | ''                          | requires a client cert
          file: password                   | file: wrong                    | wrong password
          tester                           | reader                         | may not read and write
          (?s)user.*                       | ''                             | requires a login
          tls.*                            | ''                             | expects TLS
          """)
  void checkNamesTheCause(String pattern, String replacement, String cause) throws IOException {
    String fields = (TLS + LOGIN).replaceAll(pattern, replacement);

    CommandLineResult checked = check(fields, STARTED.getFirst().client(0));

    assertThat(checked.out()).as(checked.err()).contains("FAILED", cause);
    assertThat(checked.exitCode()).isEqualTo(69);
  }

  @Test
  void checkDetectsAnExpiredServerCertificateAndAPlainServer() throws IOException {
    Optional<Path> cert = Optional.of(secrets.resolve("expired.pem"));
    Optional<Path> key = Optional.of(secrets.resolve("expired.key"));
    HttpsServer expired = HttpsServer.create(ANY_PORT, 0);
    expired.setHttpsConfigurator(
        new HttpsConfigurator(new Tls(cert, cert, key, Optional.empty()).context()));
    try {
      expired.start();
      assertThat(check(TLS, "127.0.0.1:" + expired.getAddress().getPort()).out())
          .contains("the server certificate expired at 2021");
      assertThat(check(TLS, STARTED.getFirst().peer(0)).out()).contains("does not answer with TLS");
    } finally {
      expired.stop(0);
    }
  }

  @Test
  void httpMappingUsesTlsAndThePassword() throws IOException {
    Path system =
        Files.writeString(
            folder.resolve("mapped.yaml"),
            """
            name: mapped
            start: unused
            election-timeout: 1s
            credentials: [tls, password]
            http:
              headers: {Authorization: "{basic-auth}"}
              get: {request: "GET /{key}", replies: {204: ok -}}
            """);
    Optional<Path> cert = Optional.of(secrets.resolve("server.pem"));
    Optional<Path> key = Optional.of(secrets.resolve("server.key"));
    String login = "Basic " + SecuredEtcd.base64("tester:" + SecuredEtcd.PASSWORD);
    HttpsServer server = HttpsServer.create(ANY_PORT, 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(new Tls(cert, cert, key, Optional.empty()).context()));
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(
                login.equals(exchange.getRequestHeaders().getFirst("Authorization")) ? 204 : 401,
                -1);
          }
        });
    try {
      server.start();
      Path file = Path.of(clusterFile(TLS + LOGIN, "127.0.0.1:" + server.getAddress().getPort()));
      String text = Files.readString(file).replace("system: etcd", "system: " + system);

      Files.writeString(file, text);
      CommandLineResult checked = on(file.toString(), "systems check");
      assertThat(checked.exitCode()).as("%s", checked).isZero();

      Files.writeString(file, text.replace("ca: ca", "ca: other-ca"));
      assertThat(on(file.toString(), "systems check").out()).contains("is not trusted");
      Files.writeString(file, text.replace("file: password", "file: wrong"));
      assertThat(on(file.toString(), "systems check").out()).contains("HTTP 401");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void runWithAWrongPasswordNamesTheCause() throws IOException {
    String fields = TLS + "user: tester\npassword-file: wrong\n";

    CommandLineResult run =
        CommandLineResult.in(folder, "run", clusterFile(fields, STARTED.getFirst().client(0)));

    assertThat(run.exitCode()).isNotZero();
    assertThat(run.out() + run.err()).contains("cannot use n1", "wrong password");
  }

  /// The runs are in one test because the cluster allows only one at a time.
  @Test
  void runsAndHuntsLeaveNoSecrets() throws IOException {
    String file =
        wholeCluster(
            """
            allow-faults: secured
            max-clients: 6
            max-rate: 100
            set: {election-timeout: 300}
            local:
              pause: kill -STOP $(cat %s/{node}.pid)
              resume: kill -CONT $(cat %1$s/{node}.pid)
              log: cat %1$s/{node}.log
            """
                .formatted(secrets));

    CommandLineResult run = on(file, "run --workload register --time 3s --rate 50 --faults none");
    CommandLineResult hunt = on(file, "hunt --runs 1 --seed 1 --scenario paused-leader");
    CommandLineResult clean = on(file, "clean");

    assertThat(run.out()).as(run.err()).startsWith("VALID");
    assertThat(hunt.exitCode()).as(hunt.toString()).isZero();
    assertThat(hunt.out()).contains("1 valid");
    assertThat(clean.exitCode()).as(clean.toString()).isZero();
    assertNoSecrets(List.of(run, hunt, clean).toString());
  }

  @Test
  void expiredTokenIsRenewed() throws Exception {
    ClusterFile file = ClusterFile.read(Path.of(wholeCluster("")));
    Program program =
        Samples.DRIVERS.running(ClusterPlan.of(file, Settings.NONE)).program("labrys/token/");
    Address node = STARTED.getFirst().client(2);
    Path log = secrets.resolve("n3.log");

    try (Closeable _ = (Closeable) program) {
      program.as(Program.KeyPrefix.class).checkAccess(NodeId.numbered(3), node);
      // Any request with the token would extend its lifetime.
      Thread.sleep(Duration.ofMillis(3_200));
      program.as(Program.KeyPrefix.class).checkAccess(NodeId.numbered(3), node);
    }

    assertThat(log).content().contains("invalid auth token");
  }

  @Test
  void credentialsThatCannotBeUsedAreRejected() throws IOException {
    Path raft = Path.of(clusterFile(TLS, "127.0.0.1:9"));
    Files.writeString(raft, Files.readString(raft).replace("etcd", "labrys-raft"));

    assertThat(CommandLineResult.in(folder, "systems", "check", raft.toString()).err())
        .contains("labrys-raft do not support 'tls'");
    assertThat(check("user: tester\npassword: hunter2\n", "127.0.0.1:9").err())
        .contains("use 'password-file'")
        .doesNotContain("hunter2");
    assertThat(check("", "https://tester:hunter2@host:9").err())
        .contains("without a user")
        .doesNotContain("hunter2");
    assertThat(check("user: tester\npassword-env: LABRYS_UNSET\n", "127.0.0.1:9").err())
        .contains("is not set");
    assertThat(check(TLS, "http://127.0.0.1:9").err()).contains("expected https://");
    assertThat(check(TLS.replace("client.key", "ca.pem"), "127.0.0.1:9").err())
        .contains("expected an unencrypted private key");
  }

  private void assertNoSecrets(String output) throws IOException {
    String[] texts = {
      SecuredEtcd.PASSWORD,
      SecuredEtcd.base64(SecuredEtcd.PASSWORD),
      Files.readAllLines(secrets.resolve("client.key")).get(2),
      "PRIVATE KEY"
    };
    assertThat(output).doesNotContain(texts);
    try (Stream<Path> walk = Files.walk(folder)) {
      List<Path> files = walk.filter(Files::isRegularFile).toList();
      assertThat(files).anyMatch(file -> file.endsWith("report.html"));
      for (Path file : files) {
        assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain(texts);
      }
    }
  }
}
