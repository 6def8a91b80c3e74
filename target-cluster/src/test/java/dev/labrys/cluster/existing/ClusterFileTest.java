package dev.labrys.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterFileTest {
  private static final Path FILE = Path.of("/etc/staging.yaml");

  private static final String TEXT =
      """
      name: staging
      system: mystore.yaml
      set: {reads: local}
      allow-faults: staging
      nodes:
        web-1: {client: "10.0.0.1:2379", peer: 10.0.0.1, shell: "ssh web-1"}
        web-2: {client: "[fd00::2]:2379", shell: [docker, exec, web 2, sh, -c]}
        web-3: {client: "host:1"}
      commands: {kill: "systemctl kill {node}", pause: a, resume: "b '{print $1}'"}
      local: {start: "docker start {node}"}
      heal-timeout: 30s
      """;

  @Test
  void parsesFile() {
    ClusterFile file = ClusterFile.parse(FILE, TEXT);

    assertThat(file.system()).isEqualTo("/etc/mystore.yaml");
    assertThat(file.settings().assignments()).containsExactly("reads=local");
    assertThat(file.consents()).containsExactly(ClusterFile.Consent.FAULTS);
    assertThat(file.healTimeout()).isEqualTo(Duration.ofSeconds(30));
    assertThat(file.endpoints().get(new NodeId("web-2")))
        .isEqualTo(
            new ClusterFile.Endpoint(
                new Address("fd00::2", 2379),
                "",
                List.of("docker", "exec", "web 2", "sh", "-c"),
                Map.of()));
  }

  @Test
  void eachConsentIsGivenSeparately() {
    ClusterFile file = ClusterFile.parse(FILE, TEXT);

    assertThat(file.missing(ClusterFile.Consent.FAULTS)).isEmpty();
    assertThat(file.missing(ClusterFile.Consent.DATA_LOSS))
        .hasValue("this needs 'allow-data-loss: staging' in staging.yaml");
    assertThatThrownBy(() -> ClusterFile.parse(FILE, TEXT + "allow-data-loss: yes"))
        .hasMessageContaining("expected the cluster name as confirmation");
  }

  @Test
  void refusesADataFolderThatHoldsMoreThanTheNode() {
    assertThatThrownBy(() -> ClusterFile.parse(FILE, TEXT + "data: /var/lib/.."))
        .hasMessageContaining("a directory that only the node uses");
  }

  @Test
  void selectsPodsByRoleButNeverAllOfThem() {
    String text = "{name: a, system: b, kubernetes: {namespace: c, selector: %s}}";

    assertThat(
            ClusterFile.parse(FILE, text.formatted("{broker: role=b, controller: role=c}"))
                .kubernetes()
                .orElseThrow()
                .selectors())
        .containsOnlyKeys("broker", "controller");
    assertThatThrownBy(() -> ClusterFile.parse(FILE, text.formatted("{}")))
        .hasMessageContaining("expected labels");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "allow-faults: staging    | allow-faults: other   | line 4: expected the cluster name"
            + " as confirmation",
        "name: staging           | name: a b            | line 1: expected a name of up to 60",
        "host:1                  | host                 | line 8: expected host:port",
        "web-3:                  | Web:                 | line 8: invalid node name",
        "heal-timeout: 30s       | heal-timeout: 1s     | line 11: expected at least 4s",
        "commands: {kill         | commands: {hurt      | unknown field 'hurt'",
        "resume: \"b '{print $1}'\" | log: c            | requires a 'resume' command",
        "system: mystore.yaml    | more: x              | unknown field 'more'"
      })
  void errorNamesLineAndFix(String right, String wrong, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClusterFile.parse(FILE, TEXT.replace(right, wrong)))
        .withMessageStartingWith("/etc/staging.yaml: line ")
        .withMessageContaining(message);
  }

  @Test
  void rejectsIncompleteProxyList() {
    String text =
        """
        name: staging
        system: etcd
        nodes:
          n1: {client: "10.0.0.1:2379", toxiproxy: {n2: "http://10.0.0.9:8474/proxies/a"}}
          n2: {client: "10.0.0.2:2379"}
        """;

    assertThatThrownBy(() -> ClusterFile.parse(FILE, text))
        .hasMessageContaining("expected 'toxiproxy' of n2 to name a proxy for each of [n1]");
    assertThatThrownBy(() -> ClusterFile.parse(FILE, text.replace("/proxies/a", "; reboot")))
        .hasMessageContaining("line 4")
        .hasMessageContaining("expected the URL of a proxy");
  }
}
