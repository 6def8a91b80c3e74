package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.toxic.Direction;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The configuration of a proxy: its addresses, whether it is enabled, and its toxics.
///
/// Callers must hold the lock on [Proxies]. Changes are applied to the [Relay] before a method
/// returns.
final class Proxy {
  private final String name;
  private final EventLoop loop;
  private final Relay relay;
  private final List<Toxic> toxics = new ArrayList<>();

  // The loop thread reads these two fields, for metrics only.
  private volatile String listen;
  private volatile String upstream;
  private boolean isEnabled;

  Proxy(
      Config config,
      EventLoop loop,
      RandomGenerator random,
      Metrics metrics,
      Predicate<InetAddress> isAccepted) {
    this.name = config.name();
    this.listen = config.listen();
    this.upstream = config.upstream();
    this.loop = loop;
    this.relay =
        new Relay(
            loop,
            random,
            isAccepted,
            (direction, received, sent) -> metrics.count(direction, this, received, sent));
  }

  /// The fields of a request to create a proxy.
  record Config(String name, String listen, String upstream, boolean isEnabled) {}

  String name() {
    return name;
  }

  /// Returns the most recently bound address, or the requested one if the proxy has never been
  /// enabled.
  String listen() {
    return listen;
  }

  String upstream() {
    return upstream;
  }

  boolean isEnabled() {
    return isEnabled;
  }

  /// Returns the upstream toxics followed by the downstream ones, each in the order in which they
  /// are applied.
  List<Toxic> toxics() {
    List<Toxic> ordered = new ArrayList<>();
    for (Direction direction : Direction.values()) {
      toxics.stream().filter(toxic -> toxic.direction() == direction).forEach(ordered::add);
    }
    return ordered;
  }

  Optional<Toxic> toxic(String toxic) {
    return toxics.stream().filter(candidate -> candidate.name().equals(toxic)).findFirst();
  }

  /// Starts accepting connections. Does nothing if the proxy is already enabled.
  ///
  /// @throws ListenException with Toxiproxy's error message if the address can't be bound
  void enable() throws IOException {
    if (isEnabled) {
      return;
    }
    InetSocketAddress address;
    try {
      address = HostPort.parse(listen).resolve();
    } catch (ListenException e) {
      throw new ListenException("listen tcp: " + e.text());
    }
    String to = upstream;
    try {
      listen = HostPort.text(loop.call(() -> relay.start(address, to)));
    } catch (IOException e) {
      throw new ListenException(
          "listen tcp %s: bind: %s"
              .formatted(
                  HostPort.text(address), String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT)));
    }
    isEnabled = true;
  }

  /// Stops accepting connections and closes the open ones.
  void disable() throws IOException {
    if (isEnabled) {
      isEnabled = false;
      loop.call(() -> {
        relay.stop();
        return true;
      });
    }
  }

  /// Returns whether the addresses differ from the current ones, in which case an update restarts
  /// the proxy.
  ///
  /// @throws ListenException if `newListen` is malformed
  boolean differs(String newListen, String newUpstream) throws ListenException {
    return !resolve(newListen).equals(listen) || !newUpstream.equals(upstream);
  }

  private static String resolve(String newListen) throws ListenException {
    return HostPort.text(HostPort.parse(newListen).resolve());
  }

  /// Changes the addresses, and disables the proxy.
  void move(String newListen, String newUpstream) throws IOException {
    String resolved = resolve(newListen);
    disable();
    listen = resolved;
    upstream = newUpstream;
  }

  void add(Toxic toxic) throws IOException {
    toxics.add(toxic);
    call(() -> relay.add(toxic));
  }

  void update(Toxic toxic) throws IOException {
    toxics.replaceAll(old -> old.name().equals(toxic.name()) ? toxic : old);
    call(() -> relay.update(toxic));
  }

  void remove(Toxic toxic) throws IOException {
    toxics.removeIf(old -> old.name().equals(toxic.name()));
    call(() -> relay.remove(toxic));
  }

  void intercept(Consumer<Direction> listener) {
    relay.intercept(listener);
  }

  boolean hasTransferred(Direction direction) throws IOException {
    return loop.call(() -> relay.hasTransferred(direction));
  }

  private void call(Runnable change) throws IOException {
    loop.call(() -> {
      change.run();
      return true;
    });
  }
}
