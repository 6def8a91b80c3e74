package jdk.internal.sim.net;

/// The `eventfd` that wakes a selector.
public final class EventFlag extends Pollable {
  private boolean isSet;

  public EventFlag() {}

  public void set(boolean value) {
    isSet = value;
    changed();
  }

  @Override
  int readiness() {
    return isSet ? IN : 0;
  }
}
