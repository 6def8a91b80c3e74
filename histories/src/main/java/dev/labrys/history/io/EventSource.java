package dev.labrys.history.io;

import dev.labrys.history.Event;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A streaming parser for one history format.
interface EventSource extends Closeable {

  /// Returns the next event, or null at the end of the input.
  ///
  /// @throws MalformedHistoryException if the input is not a valid event
  @Nullable Event next() throws IOException;

  /// Returns the 1-based line number at which the last event returned starts.
  long line();
}
