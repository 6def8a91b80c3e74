package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.credentials.Credentials;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How the nodes of a system are administered.
///
/// @param requests the admin requests that they implement
/// @param user the only user who may send these, if a cluster requires a login
/// @param rejoin the additional arguments of a node that has been added again, if it must rejoin
///   without its data
record Administration(Set<Request> requests, Optional<String> user, Optional<Template> rejoin) {
  /// The entries of the field `admin`.
  enum Request {
    MEMBERS,
    TRANSFER,
    SNAPSHOT,
    PREFIX,
    LOCAL_GET,
    HASH
  }

  static Administration parse(YamlFields fields, TemplateParser templates) {
    return new Administration(
        Set.copyOf(
            fields.items(Field.ADMIN.key(), yaml -> SystemFile.constant(Request.class, yaml))),
        fields.optional(Field.ADMIN_USER.key(), YamlFields::text),
        fields.optional(
            Field.REJOIN.key(),
            yaml ->
                yaml instanceof Yaml.Sequence(int _, List<Yaml> items) && items.isEmpty()
                    ? new Template(List.of())
                    : templates.parse(yaml, Field.START)));
  }

  /// Returns whether clients with these credentials may administer the cluster. A denied request
  /// would be reported as a violation.
  boolean isAllowed(Credentials credentials) {
    return user.isEmpty()
        || credentials.login().stream().allMatch(login -> login.user().equals(user.get()));
  }

  Set<Capability> capabilities() {
    return requests.stream()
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
