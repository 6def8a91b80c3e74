package dev.labrys.cluster.container;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.Subnet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// A Compose project in the canonical form of `compose config`: files are merged, variables are
/// substituted, paths are absolute, and every field has its long syntax. It contains secrets.
final class ComposeModel {
  /// The fields by which a container could reach something that the run has not created.
  private static final List<String> UNSAFE_FIELDS =
      List.of(
          "privileged",
          "devices",
          "device_cgroup_rules",
          "external_links",
          "use_api_socket",
          "provider",
          "models",
          "volume_driver");

  /// The capabilities that a service may add. Others, such as `SYS_TIME`, can affect the host.
  private static final Set<String> ALLOWED_CAPABILITIES =
      Set.of(
          "CHOWN",
          "DAC_OVERRIDE",
          "FOWNER",
          "IPC_LOCK",
          "KILL",
          "NET_ADMIN",
          "NET_BIND_SERVICE",
          "NET_RAW",
          "SETGID",
          "SETUID");

  /// The timeout of a node's health check, unless the service sets one. If a check starts just as
  /// its container is paused, the engine can't resume or inspect that container until the check
  /// times out. The engine's default of 30 s would spoil the run.
  private static final StringNode HEALTH_CHECK_TIMEOUT = StringNode.valueOf("8s");

  /// Compose runs these hooks, so they would be skipped when a fault restarts a node.
  private static final List<String> HOOKS = List.of("pre_start", "post_start", "pre_stop");

  private final ComposeSpec spec;
  private final ObjectNode project;

  /// @throws InvalidInputException with everything about the project that is not supported
  ComposeModel(ComposeSpec spec, String json) throws IOException {
    this.spec = spec;
    this.project = new ObjectMapper().readValue(json, ObjectNode.class);
    requireServices(spec.omitted());
    project.withObjectProperty("services").remove(spec.omitted());
    requireServices(spec.nodeServices());
    requireServices(spec.awaited());
    List<String> problems = new ArrayList<>();
    services()
        .forEach((name, service) -> {
          service.withObjectProperty("depends_on").remove(spec.omitted());
          boolean isNode = spec.nodeServices().contains(name);
          for (String feature : unsupported(service, isNode)) {
            problems.add(
                "%s has %s%s"
                    .formatted(name, feature, isNode ? "" : "; list the service under 'omit'"));
          }
        });
    problems.addAll(networkProblems());
    problems.addAll(new BindMounts(services(), spec.mounts()).problems());
    refuse(problems);
  }

  private void requireServices(List<String> names) {
    Set<String> known = services().keySet();
    refuse(
        names.stream()
            .filter(name -> !known.contains(name))
            .map(name ->
                "there is no service %s; the active ones are %s"
                    .formatted(name, String.join(", ", known)))
            .toList());
  }

  /// Throws an [InvalidInputException] if there are any problems.
  void refuse(List<String> problems) {
    if (!problems.isEmpty()) {
      throw new InvalidInputException(
          "can't test %s:\n  %s".formatted(spec.files().getFirst(), String.join("\n  ", problems)));
    }
  }

  private static List<String> unsupported(JsonNode service, boolean isNode) {
    List<String> found = new ArrayList<>();
    Stream.concat(UNSAFE_FIELDS.stream(), isNode ? HOOKS.stream() : Stream.empty())
        .filter(service::hasNonNull)
        .forEach(field -> found.add("'%s', which is not supported".formatted(field)));
    for (JsonNode capability : service.path("cap_add")) {
      if (!ALLOWED_CAPABILITIES.contains(capability.asString().replaceFirst("^CAP_", ""))) {
        found.add("'cap_add: %s', which is not supported".formatted(capability.asString()));
      }
    }
    String mode = service.path("network_mode").asString();
    if (!mode.isEmpty() && (isNode || !mode.equals("none"))) {
      found.add(
          "'network_mode: %s', but needs its own address in the run's network".formatted(mode));
    }
    for (String field : List.of("pid", "ipc", "volumes_from")) {
      Stream.concat(Stream.of(service.path(field)), service.path(field).valueStream())
          .filter(JsonNode::isString)
          .map(JsonNode::asString)
          .filter(value -> value.equals("host") || value.startsWith("container:"))
          .forEach(
              value -> found.add("'%s: %s', which is outside the project".formatted(field, value)));
    }
    if (service.path("extra_hosts").toString().contains("host-gateway")) {
      found.add("'host-gateway' under 'extra_hosts', which is outside the project");
    }
    if (isNode && service.path("scale").asInt(service.at("/deploy/replicas").asInt(1)) != 1) {
      found.add("replicas, but each node needs a service of its own");
    }
    return found;
  }

  private List<String> networkProblems() {
    List<String> problems = new ArrayList<>();
    if (declaredSubnets().size() > 1) {
      problems.add("it has several subnets, but a run has one network");
    }
    if (!project.path("services").findValues("ipv6_address").isEmpty()) {
      problems.add("it has IPv6 addresses, but faults apply only to IPv4");
    }
    if (subnet().isEmpty() && !project.path("services").findValues("ipv4_address").isEmpty()) {
      problems.add("it has fixed addresses, but does not declare their subnet");
    }
    return problems;
  }

  private List<Subnet> declaredSubnets() {
    return project.path("networks").findValuesAsString("subnet").stream()
        .flatMap(text -> Subnet.parse(text).stream())
        .toList();
  }

  /// Returns the subnet that the file prescribes, to which the configuration of its servers may
  /// refer.
  Optional<Subnet> subnet() {
    return declaredSubnets().stream().findFirst();
  }

  SortedMap<String, ObjectNode> services() {
    return services(project);
  }

  private static SortedMap<String, ObjectNode> services(JsonNode root) {
    SortedMap<String, ObjectNode> services = new TreeMap<>();
    root.path("services").forEachEntry((name, service) -> services.put(name, (ObjectNode) service));
    return services;
  }

  private JsonNode service(String name) {
    return project.path("services").path(name);
  }

  /// Returns the image of a service, or the name under which Compose builds it.
  String image(String service) {
    return service(service).path("image").asString(project.path("name").asString() + "-" + service);
  }

  boolean hasRestartPolicy(String service) {
    return !service(service).path("restart").asString("no").equals("no")
        || service(service).path("deploy").has("restart_policy");
  }

  /// Returns the fixed address of each node, and of the other services that declare one. The engine
  /// assigns the remaining ones from the start of the subnet, so nodes get theirs from its end.
  Map<String, String> addresses(Subnet subnet) {
    Map<String, String> addresses = new TreeMap<>();
    services()
        .forEach((name, service) ->
            service
                .path("networks")
                .findValuesAsString("ipv4_address")
                .forEach(address -> addresses.put(name, address)));
    int last = (1 << (Integer.SIZE - subnet.prefix())) - 2;
    Iterator<String> free =
        IntStream.iterate(last, number -> number - 1)
            .mapToObj(subnet::address)
            .filter(address -> !addresses.containsValue(address))
            .iterator();
    spec.nodeServices().forEach(node -> addresses.putIfAbsent(node, free.next()));
    return addresses;
  }

  /// Returns a project that shares no name, port, network or writable file with this one.
  ///
  /// @param scratch an empty directory, in which this method creates the replacements of host paths
  ObjectNode isolated(ResourceLabels run, PrivateNetwork network, Path scratch) throws IOException {
    ObjectNode copy = project.deepCopy();
    copy.remove("name");
    copy.putObject("networks")
        .putObject("default")
        .put("name", network.name())
        .put("external", true);
    Map<String, String> addresses = addresses(network.subnet());
    services(copy)
        .forEach((name, service) -> {
          isolateService(name, service, run);
          if (!service.has("network_mode")) {
            ObjectNode attachment = service.putObject("networks").putObject("default");
            aliases(name).forEach(attachment.putArray("aliases")::add);
            Optional.ofNullable(addresses.get(name))
                .ifPresent(address -> attachment.put("ipv4_address", address));
          }
        });
    isolateVolumes(copy, run);
    new BindMounts(services(copy), spec.mounts()).replace(scratch);
    return copy;
  }

  private void isolateService(String name, ObjectNode service, ResourceLabels run) {
    service.remove(
        List.of("container_name", "ports", "build", "develop", "profiles", "label_file"));
    service.put("image", image(name)).put("pull_policy", "never");
    // Other labels and log drivers could attract a reverse proxy, or raise an alert.
    label(service, run);
    service.putObject("logging").put("driver", "json-file");
    if (spec.nodeServices().contains(name) || spec.awaited().contains(name)) {
      service.put("container_name", run.name(name));
    }
    if (spec.nodeServices().contains(name)) {
      // The engine must not hide a crash.
      service.put("restart", "no").withObjectProperty("deploy").remove("restart_policy");
      service.withObjectProperty("healthcheck").putIfAbsent("timeout", HEALTH_CHECK_TIMEOUT);
    }
  }

  /// Returns the names by which other containers would have reached a service.
  private SortedSet<String> aliases(String name) {
    JsonNode service = service(name);
    String container =
        service
            .path("container_name")
            .asString("%s-%s-1".formatted(project.path("name").asString(), name));
    SortedSet<String> aliases = new TreeSet<>();
    service
        .path("networks")
        .forEachEntry((key, attachment) -> {
          String domain = project.path("networks").path(key).path("name").asString(key);
          Stream.concat(
                  Stream.of(name, container, service.path("hostname").asString(name)),
                  attachment.path("aliases").valueStream().map(JsonNode::asString))
              .forEach(alias -> aliases.addAll(List.of(alias, alias + "." + domain)));
        });
    return aliases;
  }

  /// Replaces each volume with a new one, unless it has outside content that no service can change.
  private void isolateVolumes(ObjectNode copy, ResourceLabels run) {
    project
        .path("volumes")
        .forEachEntry((name, declared) -> {
          List<JsonNode> mounts =
              services(copy).values().stream()
                  .flatMap(service -> service.path("volumes").valueStream())
                  .filter(mount -> mount.path("source").asString().equals(name))
                  .toList();
          if (declared.path("external").asBoolean()
              && mounts.stream().allMatch(BindMounts::isReadOnly)) {
            // The engine would fill an empty volume from the image.
            mounts.forEach(mount -> mount.withObjectProperty("volume").put("nocopy", true));
            return;
          }
          ObjectNode volume = copy.withObjectProperty("volumes").putObject(name);
          label(volume, run);
          if (declared.at("/driver_opts/type").asString().equals("tmpfs")) {
            // Such a volume loses its data in a restart, which the test must show.
            volume.set("driver_opts", declared.get("driver_opts"));
          }
        });
  }

  private static void label(ObjectNode resource, ResourceLabels run) {
    run.labels().forEach(resource.putObject("labels")::put);
  }
}
