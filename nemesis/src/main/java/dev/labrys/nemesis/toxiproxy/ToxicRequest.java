package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import dev.labrys.nemesis.toxiproxy.internal.Json;
import dev.labrys.nemesis.toxiproxy.toxic.Attributes;
import dev.labrys.nemesis.toxiproxy.toxic.Direction;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import dev.labrys.nemesis.toxiproxy.toxic.ToxicType;
import java.util.Optional;

/// Parses requests that add or update a toxic, validating fields in the same order as Toxiproxy.
final class ToxicRequest {

  private ToxicRequest() {}

  /// Parses a request for a new toxic.
  static Toxic parseCreate(Json fields, Proxy proxy) throws ApiException {
    Optional<String> name = fields.text("name");
    String stream = fields.text("stream").orElse("downstream");
    String typeName = fields.text("type").orElse("");
    Optional<Float> toxicity = fields.real("toxicity");
    Json attributes = fields.object("attributes");
    Direction direction =
        Direction.parse(stream)
            .orElseThrow(() ->
                new ApiException(400, "stream was invalid, can be either upstream or downstream"));
    ToxicType type =
        ToxicType.named(typeName).orElseThrow(() -> new ApiException(400, "invalid toxic type"));
    String toxicName = name.filter(given -> !given.isEmpty()).orElse(typeName + "_" + stream);
    if (proxy.toxic(toxicName).isPresent()) {
      throw new ApiException(409, "toxic already exists");
    }
    Attributes values = type.defaultAttributes().with(attributes);
    type.check(values);
    return new Toxic(toxicName, type, direction, stream, toxicity.orElse(1f), values);
  }

  /// Returns `toxic` with the updates in `fields`. Absent fields are left unchanged.
  static Toxic parseUpdate(Json fields, Toxic toxic) throws ApiException {
    float toxicity = fields.real("toxicity").orElse(toxic.toxicity());
    Attributes attributes = toxic.attributes().with(fields.object("attributes"));
    toxic.type().check(attributes);
    return toxic.with(toxicity, attributes);
  }
}
