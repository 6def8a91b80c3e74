package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/// Serializes API responses as JSON.
final class ResponseJson {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private ResponseJson() {}

  static String proxy(Proxy proxy) {
    return node(proxy).toString();
  }

  /// Returns an object with all proxies by name.
  static String proxies(Collection<Proxy> proxies) {
    ObjectNode all = NODES.objectNode();
    proxies.forEach(proxy -> all.set(proxy.name(), node(proxy)));
    return all.toString();
  }

  /// Returns the response to `/populate`, in which an empty list is `null`.
  static String populated(List<Proxy> proxies) {
    return withProxies(NODES.objectNode(), proxies);
  }

  /// Returns the error response to `/populate`, which lists the proxies handled before the error.
  static String populated(List<Proxy> proxies, ApiException error) {
    return withProxies(node(error), proxies);
  }

  private static String withProxies(ObjectNode response, List<Proxy> proxies) {
    ArrayNode all = NODES.arrayNode().addAll(proxies.stream().map(ResponseJson::node).toList());
    return response.set("proxies", all.isEmpty() ? NODES.nullNode() : all).toString();
  }

  static String toxic(Toxic toxic) {
    return node(toxic).toString();
  }

  static String toxics(List<Toxic> toxics) {
    return node(toxics).toString();
  }

  static String error(ApiException error) {
    return node(error).toString();
  }

  private static ObjectNode node(ApiException error) {
    return NODES.objectNode().put("error", error.text()).put("status", error.status());
  }

  private static ObjectNode node(Proxy proxy) {
    return NODES
        .objectNode()
        .put("name", proxy.name())
        .put("listen", proxy.listen())
        .put("upstream", proxy.upstream())
        .put("enabled", proxy.isEnabled())
        .set("toxics", node(proxy.toxics()));
  }

  private static ArrayNode node(List<Toxic> toxics) {
    return NODES.arrayNode().addAll(toxics.stream().map(ResponseJson::node).toList());
  }

  private static ObjectNode node(Toxic toxic) {
    ObjectNode json = NODES.objectNode();
    ObjectNode attributes = json.putObject("attributes");
    toxic.attributes().values().forEach(attributes::put);
    toxic.attributes().strings().forEach(attributes::put);
    // Go prints 1 rather than 1.0, and 0.3 without rounding noise.
    BigDecimal toxicity = new BigDecimal(Float.toString(toxic.toxicity())).stripTrailingZeros();
    return json.put("name", toxic.name())
        .put("type", toxic.type().word())
        .put("stream", toxic.stream())
        .putRawValue("toxicity", new RawValue(toxicity.toPlainString()));
  }
}
