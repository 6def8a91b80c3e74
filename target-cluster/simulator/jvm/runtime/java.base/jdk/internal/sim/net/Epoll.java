package jdk.internal.sim.net;

import java.util.ArrayList;
import java.util.List;

/// A level-triggered `epoll` instance.
public final class Epoll extends Pollable {
  private final List<Interest> interests = new ArrayList<>();

  /// The events of a descriptor that a selector waits for.
  public record Interest(int number, Pollable target, int events) {
    public int ready() {
      return target.ready(events);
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

  public void remove(Pollable target) {
    interests.removeIf(interest -> interest.target == target);
    target.epolls.remove(this);
  }

  public List<Interest> interests() {
    return interests;
  }

  void wakeIfReady() {
    if (readiness() != 0) {
      changed();
    }
  }

  @Override
  int readiness() {
    for (Interest interest : interests) {
      if (interest.ready() != 0) {
        return IN;
      }
    }
    return 0;
  }
}
