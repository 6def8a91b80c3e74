package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.credentials.Tls;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.HttpProbe;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An etcd cluster that requires client certificates and passwords. The user `tester` may use the
/// keys of Labrys, and `reader` may only read them. Auth tokens expire after two idle seconds.
final class SecuredEtcd implements AutoCloseable {
  static final String PASSWORD = "correct-horse-battery";

  private final List<Process> processes = new ArrayList<>();
  private final List<Integer> ports;
  private final Path folder;
  private final int size;

  /// @param folder contains the [Certificates]
  SecuredEtcd(Path folder, int size) throws IOException {
    this.folder = folder;
    this.size = size;
    this.ports = FreePorts.take(2 * size);
  }

  void start() throws IOException {
    String members =
        IntStream.range(0, size)
            .mapToObj(i -> "n%d=http://127.0.0.1:%d".formatted(i + 1, ports.get(size + i)))
            .collect(Collectors.joining(","));
    for (int i = 0; i < size; i++) {
      String command =
          """
          etcd --name=n%d --data-dir=data%1$d --initial-cluster=%s
          --listen-client-urls=https://%s --advertise-client-urls=https://%3$s
          --listen-peer-urls=http://127.0.0.1:%d --initial-advertise-peer-urls=http://127.0.0.1:%4$d
          --cert-file=server.pem --key-file=server.key --trusted-ca-file=ca.pem --client-cert-auth
          --bcrypt-cost=4 --auth-token-ttl=2 --heartbeat-interval=30 --election-timeout=300
          """
              .formatted(i + 1, members, client(i), ports.get(size + i));
      Process process =
          new ProcessBuilder(command.strip().split("\\s+"))
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("n%d.log".formatted(i + 1)).toFile())
              .start();
      processes.add(process);
      Files.writeString(folder.resolve("n%d.pid".formatted(i + 1)), Long.toString(process.pid()));
    }
    enableAuthentication();
  }

  private void enableAuthentication() throws IOException {
    Tls tls = new Tls(file("ca.pem"), file("client.pem"), file("client.key"), Optional.empty());
    HttpProbe http = new HttpProbe(Duration.ofSeconds(10), Optional.of(tls.context()));
    for (int i = 0; i < size; i++) {
      Address node = client(i);
      assertThat(
              Await.untilUninterruptibly(
                  Duration.ofSeconds(60),
                  () -> http.post(node, "/v3/kv/range", "{\"key\":\"AA==\"}").isPresent()))
          .as("etcd is ready")
          .isTrue();
    }
    String grant = "role/grant {'name':'%s','perm':{'permType':'%s','key':'%s','range_end':'%s'}}";
    List<String> requests = new ArrayList<>();
    for (String user : List.of("root", "tester", "reader")) {
      requests.add("user/add {'name':'%s','password':'%s'}".formatted(user, PASSWORD));
      requests.add("role/add {'name':'%s'}".formatted(user));
      requests.add("user/grant {'user':'%s','role':'%1$s'}".formatted(user));
    }
    requests.add(grant.formatted("tester", "READWRITE", base64("labrys/"), base64("labrys0")));
    requests.add(grant.formatted("reader", "READ", base64("labrys/"), base64("labrys0")));
    requests.add("enable {}");
    for (String request : requests) {
      String[] parts = request.replace('\'', '"').split(" ", 2);
      assertThat(http.post(client(0), "/v3/auth/" + parts[0], parts[1])).as(request).isPresent();
    }
    Files.writeString(folder.resolve("password"), PASSWORD + "\n");
  }

  private Optional<Path> file(String name) {
    return Optional.of(folder.resolve(name));
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  Address client(int index) {
    return new Address("127.0.0.1", ports.get(index));
  }

  /// Returns a peer address, which does not use TLS.
  Address peer(int index) {
    return new Address("127.0.0.1", ports.get(size + index));
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
