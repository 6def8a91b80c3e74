package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.cluster.host.Subnet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

final class ComposeModelTest {
  private static final PrivateNetwork NETWORK =
      new PrivateNetwork(
          "private",
          Subnet.parse("10.9.0.0/24").getFirst(),
          new Bridge("unused", Optional.empty()));

  private final ResourceLabels run = ResourceLabels.begin();

  @TempDir private Path team;
  @TempDir private Path scratch;

  /// @param project its canonical form, with single quotes
  private ComposeModel model(String fields, String project) throws IOException {
    return new ComposeModel(
        ComposeSpec.parse(
            YamlReader.read("file: compose.yaml\nnodes: {db: 1}\n" + fields),
            team.resolve("labrys.yaml")),
        project.replace('\'', '"').replace("TEAM", team.toString()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'network_mode': 'host'               | network_mode: host
          'privileged': true                   | privileged
          'cap_add': ['IPC_LOCK', 'SYS_TIME']  | cap_add: SYS_TIME
          'pid': 'host'                        | pid: host
          'volumes_from': ['container:theirs'] | container:theirs
          'extra_hosts': ['h=host-gateway']    | host-gateway
          'deploy': {'replicas': 3}            | replicas
          'post_start': [{}]                   | post_start
          'networks': {'a': {'ipv4_address': '10.0.0.2'}} | subnet
          'volumes': [{'type': 'bind', 'source': '/', 'read_only': true}] | access to the host
          'volumes': [{'type': 'bind', 'source': 'TEAM', 'target': '/d'}] | mounts: {/d: empty}
          """)
  void refusesWhatItCannotIsolate(String field, String message) throws IOException {
    Files.createFile(team.resolve("data"));

    assertThatThrownBy(() -> model("", "{'services': {'db': {%s}}}".formatted(field)))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining(message);
  }

  @Test
  void keepsTheTimeoutThatAHealthCheckSets() throws IOException {
    JsonNode copy =
        model("", "{'services': {'db': {'healthcheck': {'timeout': '12s'}}}}")
            .isolated(run, NETWORK, scratch);

    assertThat(copy.at("/services/db/healthcheck/timeout").asString()).isEqualTo("12s");
  }

  @Test
  void sharesNoNameOrVolumeWithTheOriginal() throws IOException {
    JsonNode copy =
        model(
                "omit: [agent]",
                """
                {'name': 'team',
                 'services': {
                   'agent': {'privileged': true},
                   'web': {'networks': {'back': {'ipv4_address': '10.9.0.254'}}},
                   'db': {'container_name': 'theirs', 'ports': [{}], 'restart': 'always', 'build': {},
                          'depends_on': {'agent': {}}, 'networks': {'back': {'aliases': ['seed']}},
                          'volumes': [{'source': 'data'}, {'source': 'certs', 'read_only': true}]}},
                 'networks': {'back': {'name': 'lan', 'ipam': {'config': [{'subnet': '10.9.0.0/24'}]}}},
                 'volumes': {'data': {'name': 'data', 'external': true},
                             'certs': {'name': 'certs', 'external': true},
                             'host': {'name': 'host', 'driver_opts': {'o': 'bind', 'device': '/srv'}}}}
                """)
            .isolated(run, NETWORK, scratch);

    JsonNode db = copy.at("/services/db");
    assertThat(db.toString()).doesNotContain("ports", "always", "\"build\"", "agent");
    assertThat(db.path("image").asString()).isEqualTo("team-db");
    assertThat(db.at("/healthcheck/timeout").asString()).isEqualTo("8s");
    assertThat(db.path("pull_policy").asString()).isEqualTo("never");
    assertThat(db.path("container_name").asString()).isEqualTo(run.name("db"));
    assertThat(db.at("/networks/default/aliases").valueStream().map(JsonNode::asString))
        .contains("theirs", "seed", "theirs.lan");
    assertThat(db.at("/networks/default/ipv4_address").asString()).isEqualTo("10.9.0.253");
    assertThat(copy.at("/volumes/data").propertyNames()).containsExactly("labels");
    assertThat(copy.at("/volumes/host").propertyNames()).containsExactly("labels");
    assertThat(copy.at("/volumes/certs").propertyNames()).containsExactly("name", "external");
  }

  @Test
  void mirrorsEveryHostPathThatCouldChange() throws IOException {
    Files.writeString(Files.createDirectories(team.resolve("app/data")).resolve("wal"), "old");
    Files.writeString(team.resolve("app/db.conf"), "setting");
    Files.createSymbolicLink(team.resolve("app/link"), team.resolve("app/data"));

    JsonNode copy =
        model(
                "mounts: {/app: copy, /data: empty}",
                """
                {'services': {'db': {'volumes': [
                  {'type': 'bind', 'source': 'TEAM/app/link', 'target': '/data'},
                  {'type': 'bind', 'source': 'TEAM/app', 'target': '/app'},
                  {'type': 'bind', 'source': 'TEAM/app/db.conf', 'target': '/conf', 'read_only': true},
                  {'type': 'bind', 'source': 'TEAM/new', 'target': '/new', 'read_only': true},
                  {'type': 'bind', 'source': 'TEAM', 'target': '/all', 'read_only': true}]}}}
                """)
            .isolated(run, NETWORK, scratch);

    List<Path> sources = copy.findValuesAsString("source").stream().map(Path::of).toList();
    assertThat(sources.subList(0, 4)).allSatisfy(source -> assertThat(source).startsWith(scratch));
    assertThat(sources.get(0)).isEmptyDirectory();
    assertThat(sources.get(2)).hasParent(sources.get(1)).hasContent("setting");
    assertThat(sources.get(4)).isEqualTo(team);
    assertThat(team.resolve("new")).doesNotExist();
  }
}
