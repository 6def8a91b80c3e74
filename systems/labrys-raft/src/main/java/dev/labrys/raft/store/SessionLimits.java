package dev.labrys.raft.store;

/// Limits on the memory used for sessions. They must be the same on all servers of a cluster, so
/// that all evict the same sessions.
///
/// @param sessions the maximum number of open sessions; beyond it, the least recently used one is
///   evicted
/// @param requestWindow the size of a session's request window, which starts at its oldest
///   outstanding request
public record SessionLimits(int sessions, int requestWindow) {

  /// Defaults for most clusters.
  public static final SessionLimits DEFAULTS = new SessionLimits(10_000, 1_024);

  public SessionLimits {
    if (sessions < 1 || requestWindow < 1) {
      throw new IllegalArgumentException(
          "session limits must be positive: %d sessions, %d requests"
              .formatted(sessions, requestWindow));
    }
  }
}
