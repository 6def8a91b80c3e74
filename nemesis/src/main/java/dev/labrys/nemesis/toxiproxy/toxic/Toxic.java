package dev.labrys.nemesis.toxiproxy.toxic;

/// The configuration of a toxic.
///
/// @param stream the direction as spelled in the request
/// @param toxicity the probability that the toxic applies to a connection
public record Toxic(
    String name,
    ToxicType type,
    Direction direction,
    String stream,
    float toxicity,
    Attributes attributes) {

  public Toxic with(float newToxicity, Attributes newAttributes) {
    return new Toxic(name, type, direction, stream, newToxicity, newAttributes);
  }
}
