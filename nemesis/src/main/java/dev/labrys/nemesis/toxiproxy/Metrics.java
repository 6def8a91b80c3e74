package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.internal.Limits;
import dev.labrys.nemesis.toxiproxy.toxic.Direction;
import java.util.Map;
import java.util.TreeMap;

/// Byte counters for each proxy, in the Prometheus text format.
///
/// As in Toxiproxy, the bytes of a link are counted when it closes.
final class Metrics {
  private static final String RECEIVED = "toxiproxy_proxy_received_bytes_total";
  private static final String SENT = "toxiproxy_proxy_sent_bytes_total";

  private final Map<String, Long> received = new TreeMap<>();
  private final Map<String, Long> sent = new TreeMap<>();

  /// The counters of one proxy.
  interface Source {
    /// Counts the bytes of a closed link.
    ///
    /// @param sent -1 if a write to the receiver failed
    void count(Direction direction, long received, long sent);
  }

  /// Adds to the counters with these labels. May be called from any thread.
  void count(Direction direction, Proxy proxy, long newReceived, long newSent) {
    String labels =
        "{direction=\"%s\",listener=\"%s\",proxy=\"%s\",upstream=\"%s\"}"
            .formatted(
                direction.word(),
                escape(proxy.listen()),
                escape(proxy.name()),
                escape(proxy.upstream()));
    synchronized (this) {
      if (received.size() < Limits.SERIES || received.containsKey(labels)) {
        received.merge(labels, newReceived, Long::sum);
        if (newSent >= 0) {
          sent.merge(labels, newSent, Long::sum);
        }
      }
    }
  }

  private static String escape(String label) {
    return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }

  synchronized String text() {
    StringBuilder text = new StringBuilder();
    write(text, RECEIVED, "Bytes read from the sending side", received);
    write(text, SENT, "Bytes written to the receiving side", sent);
    return text.toString();
  }

  private static void write(
      StringBuilder text, String name, String help, Map<String, Long> counters) {
    text.append("# HELP %s %s\n# TYPE %s counter\n".formatted(name, help, name));
    counters.forEach(
        (labels, count) -> text.append(name).append(labels).append(' ').append(count).append('\n'));
  }
}
