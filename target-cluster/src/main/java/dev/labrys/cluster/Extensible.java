package dev.labrys.cluster;

import java.util.Optional;

/// An object that may implement optional interfaces besides its core.
public interface Extensible {
  /// Returns this object if it implements `part`.
  default <T> Optional<T> find(Class<T> part) {
    return part.isInstance(this) ? Optional.of(part.cast(this)) : Optional.empty();
  }

  /// Returns this object as a `part` that it is known to implement, usually from a [Capability].
  ///
  /// @throws UnsupportedOperationException if it does not
  default <T> T as(Class<T> part) {
    return find(part)
        .orElseThrow(() ->
            new UnsupportedOperationException(
                "%s does not implement %s"
                    .formatted(getClass().getSimpleName(), part.getSimpleName())));
  }
}
