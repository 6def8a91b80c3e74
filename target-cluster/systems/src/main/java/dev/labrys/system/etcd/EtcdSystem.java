package dev.labrys.system.etcd;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Control;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.Tolerance;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.keyvalue.KeyValueClient;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiFunction;

/// etcd, as installed on this machine or in an image.
public final class EtcdSystem implements SystemUnderTest {
  private static final String IMAGE = "localhost/labrys-etcd:installed";

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public String description() {
    return "etcd 3.4 or newer, as installed on this machine";
  }

  @Override
  public List<Control> controls() {
    return List.of(
        new Control(List.of(), "", "", true),
        new Control(
            List.of("reads=local"), "", "partition:target=leader,pause:target=leader", false));
  }

  @Override
  public Etcd program(SystemSettings settings) {
    boolean isLocal = EtcdOptions.parse(settings.options()).readsLocally();
    return program(
        settings,
        (server, access) ->
            new KeyValueClient(
                new EtcdStore(new EtcdGateway(server, access), isLocal), settings.keyPrefix()));
  }

  /// @param clients creates a client for a server address
  Etcd program(SystemSettings settings, BiFunction<Address, EtcdAccess, Client> clients) {
    EtcdOptions options = EtcdOptions.parse(settings.options());
    String executable =
        settings.deployment() == Deployment.PROCESSES ? installed(options).toString() : name();
    return new Etcd(executable, options.flags(), settings, clients);
  }

  @Override
  public Set<Credentials.Kind> supportedCredentials() {
    return EnumSet.allOf(Credentials.Kind.class);
  }

  @Override
  public ImageRecipe image(SystemSettings settings) {
    return settings.image().isEmpty()
        ? new ImageRecipe.Executable(IMAGE, installed(EtcdOptions.parse(settings.options())))
        : SystemUnderTest.super.image(settings);
  }

  @Override
  public SequencedMap<String, String> settingDescriptions() {
    return EtcdOptions.descriptions();
  }

  @Override
  public Duration electionTimeout(SystemSettings settings) {
    return EtcdOptions.parse(settings.options()).electionTimeout();
  }

  @Override
  public List<VariedSetting> variedSettings(SystemSettings settings) {
    List<VariedSetting> varied =
        new ArrayList<>(
            List.of(
                VariedSetting.of("pre-vote", "true", "false"),
                VariedSetting.of("snapshot-count", "100", "100000")));
    // The two timeouts depend on each other, so setting one disables both. Some runs keep the
    // default election timeout, because retries have fixed intervals that exceed a shorter one.
    List<VariedSetting> timeouts =
        List.of(
            VariedSetting.of("heartbeat-interval", "50"),
            VariedSetting.of("election-timeout", "300", "300", "300", "1000"));
    if (timeouts.stream()
        .noneMatch(timeout -> settings.options().stream().anyMatch(timeout::isSetBy))) {
      varied.addAll(timeouts);
    }
    return varied;
  }

  @Override
  public Set<Tolerance> tolerances(SystemSettings settings) {
    return Set.of(Tolerance.MEMBERSHIP_CHANGES);
  }

  private Path installed(EtcdOptions options) {
    if (!options.executable().isEmpty()) {
      Path binary = Path.of(options.executable()).toAbsolutePath();
      if (!Files.isExecutable(binary) || Files.isDirectory(binary)) {
        throw new SystemMissingException("bin=%s is not an executable file".formatted(binary));
      }
      return binary;
    }
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    return Arrays.stream(path.split(File.pathSeparator, -1))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, name()).toAbsolutePath())
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() ->
            new SystemMissingException(
                "etcd was not found on the PATH: install it (Debian package etcd-server),"
                    + " add its directory to the PATH, or run it in containers with --image"));
  }
}
