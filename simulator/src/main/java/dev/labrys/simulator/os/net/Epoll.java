package dev.labrys.simulator.os.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An `epoll` instance.
public final class Epoll extends Pollable {
  private final List<Interest> interests = new ArrayList<>();

  /// Whether nothing was ready at the last look, and no target has changed since.
  boolean isQuiet;

  /// The events of a descriptor that a program waits for.
  public static final class Interest {
    private static final int ONE_SHOT = 1 << 30;
    private static final int EDGE_TRIGGERED = 1 << 31;

    private final int number;
    private final Pollable target;
    private final int events;
    private final long data;
    private long reportedEdges = -1;

    /// @param number the number of the descriptor
    /// @param data what the program gets with the events
    public Interest(int number, Pollable target, int events, long data) {
      this.number = number;
      this.target = target;
      this.events = events;
      this.data = data;
    }

    public long data() {
      return data;
    }

    public int ready() {
      boolean isReported =
          (events & ONE_SHOT) != 0
              ? reportedEdges >= 0
              : (events & EDGE_TRIGGERED) != 0 && reportedEdges == target.edges();
      return isReported ? 0 : target.ready(events);
    }

    /// Returns the events that have occurred, for the program.
    public int report() {
      int ready = ready();
      reportedEdges = target.edges();
      return ready;
    }
  }

  public Epoll() {}

  public void add(Interest interest) {
    if (!interest.target.isClosed()) {
      interests.add(interest);
      interest.target.epolls.add(this);
      wakeIfReady();
    }
  }

  public Optional<Interest> find(int number, Pollable target) {
    return interests.stream()
        .filter(each -> each.number == number && each.target.equals(target))
        .findAny();
  }

  public void remove(Interest interest) {
    interests.remove(interest);
    interest.target.epolls.remove(this);
  }

  public void remove(Pollable target) {
    interests.removeIf(interest -> interest.target.equals(target));
    target.epolls.remove(this);
  }

  public List<Interest> interests() {
    return interests;
  }

  void wakeIfReady() {
    isQuiet = false;
    if (readiness() != 0) {
      changed();
    }
  }

  @Override
  int readiness() {
    if (isQuiet) {
      return 0;
    }
    for (Interest interest : interests) {
      if (interest.ready() != 0) {
        return IN;
      }
    }
    isQuiet = true;
    return 0;
  }
}
