package dev.labrys.harness.engine.spec;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A system that is looked up by name on first use, and only once. Instances are equal if their
/// names are.
///
/// The lookup is lazy because a run can be checked on a machine without the system under test.
public final class LazyNamedSystem<T> {
  private final String name;
  private final Function<String, T> lookup;
  private @Nullable T value;

  LazyNamedSystem(String name, Function<String, T> lookup) {
    this.name = name;
    this.lookup = lookup;
  }

  String name() {
    return name;
  }

  synchronized T value() {
    if (value == null) {
      value = lookup.apply(name);
    }
    return value;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LazyNamedSystem<?> named && name.equals(named.name);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return name;
  }
}
