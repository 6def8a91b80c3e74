package dev.labrys.nemesis.links;

import dev.labrys.cluster.LinkState;
import dev.labrys.nemesis.links.LinkProxy.Stream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/// The toxics of one proxy. How they are managed depends on the server, because Shopify's Toxiproxy
/// can lose data when a toxic is removed.
sealed interface Toxics permits DynamicToxics, PermanentToxics {

  /// Sets the state of both directions. An empty state means no impairment.
  void set(Map<Stream, Optional<LinkState>> desired) throws IOException;

  /// Rounds up to milliseconds, the resolution of the API.
  static long millis(long nanos) {
    return Math.ceilDiv(nanos, 1_000_000);
  }
}
