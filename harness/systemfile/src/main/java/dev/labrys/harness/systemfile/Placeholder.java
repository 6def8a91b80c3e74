package dev.labrys.harness.systemfile;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// The built-in placeholders of a system file, such as `{id}`.
public enum Placeholder {
  HERE(Group.PATHS, "The directory of the system file."),
  BASE(Group.PATHS, "The directory of the system under `extends`."),
  WORKING_DIRECTORY(Group.PATHS, "The directory in which Labrys was started."),
  BUILD(Group.PATHS, "An initially empty directory for the output of `build`."),
  CLASSPATH(
      Group.PATHS,
      "The libraries under `maven`, with their dependencies. After the build, also the class path"
          + " that it has written to `{build}/classpath.txt`."),
  JAVA_HOME(Group.PATHS, "The Java installation that runs Labrys."),
  LABRYS_CLASSPATH(Group.PATHS, "The class path of Labrys itself."),
  LABRYS_SDK_JAR(Group.PATHS, "The Java SDK, `dev.labrys:labrys-sdk`, for a class path."),
  LABRYS_SIMULATOR(
      Group.PATHS, "A directory with the simulator's SDKs and drivers. Don't write to it."),
  LIBRARY_VERSION(
      Group.RELEASE, "The release that `library` selects; for a directory, the default one."),
  PATCHES(
      Group.BUILD,
      "With the setting `fixes`, the directory of the known bugs of a built-in library."),
  SOURCES(
      Group.BUILD,
      "With the setting `fixes`, the source jars of the first library in `maven`, and of its"
          + " sibling modules."),
  CACHE(Group.BUILD, "A directory that is kept between commands, and locked during the build."),
  REPORT(Group.COVERAGE, "The directory for the coverage report."),
  ID(Group.IDENTITY, "The name of the node, such as `n2`."),
  NUMBER(Group.IDENTITY, "The number of the node, such as `2`."),
  ROLE(Group.ROLE, "The role of the node; empty if the system has no `roles`."),
  DATA(
      Group.NODE,
      "The node's data directory, which survives restarts. In your image, it is always `/data`."),
  TEMPLATES(Group.NODE, "The directory of the node's `templates`."),
  EVENTS(
      Group.NODE,
      "A file to which the node may write its events, so that Raft's invariants are" + " checked."),
  PEER(Group.NODE, "The address on which the node listens for peers."),
  CLIENT(Group.NODE, "The address on which the node listens for clients."),
  CLIENT_PROXY(
      Group.NODE,
      "The address at which clients reach the node, through its proxy. Advertise it to drivers that"
          + " learn addresses from the servers."),
  ADMIN(Group.NODE, "A further address on which the node may listen, without faults."),
  ADVERTISE(Group.NODE, "The node's own `{dial}`."),
  REJOINS(
      Group.NODE, "How often the node has rejoined without its data, for a name that must be new."),
  OTHERS(
      Group.NODE,
      "The other nodes, each in `member-format`: separate arguments, or a comma-separated"
          + " list within an argument."),
  ALL(
      Group.NODE,
      "Like `{others}`, but including the node itself. With `roles`, both have the nodes of its own"
          + " role, and `{all-ROLE}` has those of any."),
  CLUSTER_SIZE(Group.NODE, "The number of nodes in `{all}`."),
  DIAL(Group.MEMBER, "The address at which to reach that node, usually a proxy."),
  LISTEN(Group.GATEWAY, "The address on which the gateway listens."),
  NODE(Group.GATEWAY, "The client address of the gateway's node."),
  DIRECT(
      Group.GATEWAY, "Like `{node}`, but without network faults: for status and admin requests."),
  CLUSTER(
      Group.GATEWAY,
      "The `{node}` of all nodes, for [a driver that finds the"
          + " leader](line-protocol.md#drivers-for-a-whole-cluster): separate arguments, or a"
          + " comma-separated list within an argument."),
  NODE_ADMIN(Group.GATEWAY, "The node's `{admin}`; empty for a cluster file.");

  /// Placeholders that the same fields accept.
  public enum Group {
    PATHS,
    RELEASE,
    BUILD,
    COVERAGE,
    IDENTITY,
    ROLE,
    NODE,
    MEMBER,
    GATEWAY;

    public Stream<Placeholder> placeholders() {
      return Stream.of(Placeholder.values()).filter(placeholder -> placeholder.group == this);
    }
  }

  /// A kind of field, which determines the placeholders that it accepts.
  public enum Scope {
    SETTINGS,
    URL,
    LIBRARIES(Group.RELEASE),
    PATHS(Group.PATHS, Group.RELEASE),
    BUILD(Group.PATHS, Group.RELEASE, Group.BUILD),
    COVERAGE(Group.PATHS, Group.RELEASE, Group.COVERAGE),
    START(Group.PATHS, Group.RELEASE, Group.IDENTITY, Group.ROLE, Group.NODE),
    MEMBER(Group.IDENTITY, Group.ROLE, Group.MEMBER),
    GATEWAY(Group.PATHS, Group.RELEASE, Group.ROLE, Group.GATEWAY);

    // The set is unmodifiable.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<Group> groups;

    Scope(Group... groups) {
      this.groups = Set.of(groups);
    }

    public boolean accepts(Group group) {
      return groups.contains(group);
    }
  }

  /// Declares the placeholders that the [Template]s of a field may have.
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  public @interface Accepts {
    Scope value();
  }

  private static final Set<Placeholder> ADDRESSES =
      Set.of(PEER, CLIENT, CLIENT_PROXY, ADMIN, DIAL, LISTEN, NODE, DIRECT);

  private final Group group;
  private final String description;

  Placeholder(Group group, String description) {
    this.group = group;
    this.description = description;
  }

  static boolean isBuiltIn(String name) {
    return Stream.of(values()).flatMap(Placeholder::names).anyMatch(name::equals);
  }

  /// Returns the name of this placeholder and, for an address, the names of its parts.
  public Stream<String> names() {
    String name = name().toLowerCase(Locale.ROOT).replace('_', '-');
    return ADDRESSES.contains(this)
        ? Stream.of(name, name + "-host", name + "-port")
        : Stream.of(name);
  }

  /// Returns the description, in Markdown.
  public String description() {
    return description;
  }
}
