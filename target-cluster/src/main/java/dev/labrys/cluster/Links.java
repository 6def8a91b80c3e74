package dev.labrys.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The network links between the parties of a cluster, on which traffic can be delayed or dropped.
public interface Links extends AutoCloseable {

  /// The reason why proxies cannot drop packets.
  String NO_PACKETS = "a proxy sees bytes, not packets: use --links kernel";

  /// Selects any free port.
  int ANY_PORT = 0;

  /// Returns why traffic cannot be blocked; empty if it can.
  Optional<String> unsupportedReason();

  /// Returns why individual messages cannot be dropped; empty if they can.
  default Optional<String> messagesUnsupportedReason() {
    return unsupportedReason().or(() -> Optional.of("the format of its messages is unknown"));
  }

  /// Returns whether [#intercept] is supported.
  default boolean canIntercept() {
    return false;
  }

  /// Sets a listener that is called whenever a node or a client sends data. The data is not
  /// forwarded until the listener returns.
  default void intercept(Consumer<DirectedLink> listener) {}

  /// Sets a listener for how late the proxies in this process are, whatever the cause. It gets the
  /// start of each delay by [System#nanoTime], and its duration.
  default void onLag(BiConsumer<Long, Long> listener) {}

  /// Returns `others` plus the capabilities of these links.
  default Capabilities add(Capabilities others) {
    return others
        .probed(Capability.CUT_LINKS, unsupportedReason())
        .probed(Capability.CUT_CLIENTS, unsupportedReason())
        .probed(Capability.CUT_ONE_WAY, unsupportedReason())
        .probed(Capability.CLOSE_CONNECTIONS, unsupportedReason())
        .probed(Capability.DELAY_LINKS, unsupportedReason())
        .probed(Capability.LIMIT_BANDWIDTH, unsupportedReason())
        .probed(Capability.DROP_MESSAGES, messagesUnsupportedReason())
        .without(Capability.DROP_PACKETS, unsupportedReason().orElse(NO_PACKETS));
  }

  /// Called before the first [#between] if each node has its own address on a local bridge.
  default void onBridge(Bridge bridge) throws IOException {}

  /// Returns the address to which `from` connects to reach `to`. Repeated calls return the same
  /// address.
  ///
  /// @param upstream the address on which `to` listens
  /// @param host the host name that `from` uses to reach this machine
  default Address between(Party from, NodeId to, Address upstream, String host) throws IOException {
    return between(from, to, upstream, host, ANY_PORT);
  }

  /// Returns the address to which `from` connects, using the given port if there is a proxy.
  Address between(Party from, NodeId to, Address upstream, String host, int port)
      throws IOException;

  /// Waits until the proxies in front of a node that has just been launched try to reach it again.
  default void awaitReconnected(NodeId node) throws IOException {}

  /// Sets the state of all links. See [Cluster#network].
  void set(Map<DirectedLink, LinkState> states) throws IOException;

  /// Returns the links that have carried traffic. See [Cluster#usedLinks].
  default Optional<Set<DirectedLink>> used() throws IOException {
    return Optional.empty();
  }

  /// Returns the bytes that these links have carried to a node; empty if they don't count them.
  default OptionalLong receivedBytes(NodeId node) {
    return OptionalLong.empty();
  }

  @Override
  void close() throws IOException;

  /// Returns direct connections, which support no faults.
  static Links direct() {
    return new Links() {
      private static final String NO_PROXIES = "there are no proxies between the nodes";

      @Override
      public Optional<String> unsupportedReason() {
        return Optional.of(NO_PROXIES);
      }

      @Override
      public Address between(Party from, NodeId to, Address upstream, String host, int port) {
        return upstream;
      }

      @Override
      public void set(Map<DirectedLink, LinkState> states) {
        if (!states.isEmpty()) {
          throw new UnsupportedOperationException(NO_PROXIES);
        }
      }

      @Override
      public void close() {}
    };
  }
}
