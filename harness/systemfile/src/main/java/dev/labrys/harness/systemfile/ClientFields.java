package dev.labrys.harness.systemfile;

import static dev.labrys.cluster.config.InvalidFieldException.require;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.keyvalue.http.HttpMapping;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fields of a system file about how clients reach the nodes, and what else they can request.
record ClientFields(
    @Doc(
            "[The HTTP request](http.md) for each request of the line protocol, instead of a"
                + " gateway.")
        @Default(Default.EMPTY)
        HttpMapping http,
    @Doc(
            "Starts a gateway for each node that has its own client protocol. It serves the line"
                + " protocol on `{listen}` and forwards to `{node}`, without retries. Faults don't"
                + " affect it.")
        @Accepts(Scope.GATEWAY)
        Optional<Template> gateway,
    @Doc("A [Java client](systems.md#java-clients), which replaces the line protocol.")
        Optional<JavaClient.Named> client,
    @Doc("[A JDBC client](../how-to/databases.md), which replaces the line protocol.")
        Optional<SqlFields> sql,
    @Doc(
            "The credentials of a cluster file that `http` uses, or the gateway reads from its"
                + " environment. `tls`: `LABRYS_TLS`, `LABRYS_TLS_CA`, `LABRYS_TLS_CERT`,"
                + " `LABRYS_TLS_KEY`. `server-name`: `LABRYS_TLS_SERVER_NAME`. `password`:"
                + " `LABRYS_USER`, `LABRYS_PASSWORD`.")
        List<Credentials.Kind> credentials,
    @Doc(
            "The admin requests of the line protocol that nodes implement: any of `members`,"
                + " `transfer`, `snapshot`, `prefix`, `local-get` and `hash`.")
        List<AdminRequest> admin,
    @Doc("If a cluster file names another user, no admin requests are sent as faults.")
        Optional<String> adminUser,
    @Doc(
            "Declares that a removed node can [rejoin](line-protocol.md#admin-requests) only"
                + " without its data. These arguments, possibly `[]`, are then appended to"
                + " `start`.")
        Optional<Arguments> rejoin) {
  enum AdminRequest {
    MEMBERS,
    TRANSFER,
    SNAPSHOT,
    PREFIX,
    LOCAL_GET,
    HASH
  }

  /// Arguments that follow those of `start`. Unlike a command, they may be empty.
  record Arguments(Template template) {
    static Arguments parse(Yaml yaml, TemplateParser templates) {
      boolean isEmpty = yaml instanceof Yaml.Sequence(int _, List<Yaml> items) && items.isEmpty();
      return new Arguments(isEmpty ? new Template(List.of()) : templates.parse(yaml, Scope.START));
    }
  }

  ClientFields {
    boolean hasOtherClient = http.hasRequests() || gateway.isPresent() || client.isPresent();
    require(
        !http.hasRequests() || (gateway.isEmpty() && client.isEmpty()),
        "http",
        "'http' replaces 'gateway' and 'client': omit them");
    require(
        sql.isEmpty() || (!hasOtherClient && admin.isEmpty()),
        "sql",
        "'sql' is the only client: omit 'client', 'gateway', 'http' and 'admin'");
    require(
        sql.isEmpty() || credentials.isEmpty(),
        "sql",
        "'sql' always uses the password of a cluster file, and only its 'url' configures TLS:"
            + " omit 'credentials'");
    require(
        client.isEmpty() || (gateway.isEmpty() && admin.isEmpty()),
        "client",
        "'client' replaces the line protocol: omit 'gateway' and 'admin'");
    require(
        credentials.isEmpty() || hasOtherClient,
        "credentials",
        "'credentials' requires 'http', a 'gateway' or a 'client'");
  }

  /// Returns the client that runs in the JVM of Labrys, if any.
  Optional<JavaClient> javaClient() {
    return client.map(JavaClient.class::cast).or(() -> sql);
  }

  /// Returns whether clients with a login may administer the cluster. A denied request would be
  /// reported as a violation.
  boolean mayAdminister(Credentials given) {
    return adminUser.isEmpty()
        || given.login().stream().allMatch(login -> login.user().equals(adminUser.get()));
  }

  Set<Capability> capabilities() {
    return admin.stream()
        .<Capability>flatMap(request ->
            switch (request) {
              case MEMBERS -> Stream.of(Capability.CHANGE_MEMBERS);
              case TRANSFER -> Stream.of(Capability.TRANSFER_LEADERSHIP);
              case SNAPSHOT -> Stream.of(Capability.TAKE_SNAPSHOTS);
              case PREFIX, LOCAL_GET, HASH -> Stream.empty();
            })
        .collect(Collectors.toUnmodifiableSet());
  }
}
