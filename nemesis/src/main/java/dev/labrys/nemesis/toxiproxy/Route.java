package dev.labrys.nemesis.toxiproxy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The resource identified by an API path.
///
/// @param names the proxy and toxic names in the path, if any
record Route(Resource resource, List<String> names) {
  private static final Map<String, Resource> SINGLE =
      Map.of(
          "version", Resource.VERSION,
          "metrics", Resource.METRICS,
          "reset", Resource.RESET,
          "populate", Resource.POPULATE,
          "proxies", Resource.PROXIES);

  /// The resources and the HTTP methods that they allow.
  enum Resource {
    VERSION,
    METRICS,
    RESET,
    POPULATE,
    PROXIES,
    PROXY,
    TOXICS,
    TOXIC;

    boolean allows(String method) {
      return switch (this) {
        case METRICS -> true;
        case VERSION -> method.equals("GET");
        case RESET, POPULATE -> method.equals("POST");
        case PROXIES, TOXICS -> Set.of("GET", "POST").contains(method);
        case PROXY, TOXIC -> Set.of("GET", "POST", "PATCH", "DELETE").contains(method);
      };
    }
  }

  Route {
    names = List.copyOf(names);
  }

  String proxy() {
    return names.getFirst();
  }

  String toxic() {
    return names.getLast();
  }

  /// Parses a path such as `/proxies/NAME/toxics/NAME`; empty if it names no resource.
  static Optional<Route> of(String path) {
    List<String> parts = List.of(path.replaceFirst("^/", "").split("/", -1));
    String first = parts.getFirst();
    if (parts.size() == 1) {
      return Optional.ofNullable(SINGLE.get(first)).map(found -> new Route(found, List.of()));
    }
    boolean isKnown = parts.size() == 2 || parts.get(2).equals("toxics");
    if (!first.equals("proxies") || !isKnown || parts.contains("")) {
      return Optional.empty();
    }
    return switch (parts.size()) {
      case 2 -> Optional.of(new Route(Resource.PROXY, List.of(parts.get(1))));
      case 3 -> Optional.of(new Route(Resource.TOXICS, List.of(parts.get(1))));
      case 4 -> Optional.of(new Route(Resource.TOXIC, List.of(parts.get(1), parts.get(3))));
      default -> Optional.empty();
    };
  }
}
