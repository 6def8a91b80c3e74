package dev.labrys.cluster;

import java.time.Duration;

/// The time of code that blocks: real, or that of a simulation.
public interface Ticker {
  Ticker REAL =
      new Ticker() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public boolean sleep(Duration duration) {
          try {
            // Callers back off with this.
            Thread.sleep(duration);
            return true;
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
          }
        }
      };

  /// Returns the time since an arbitrary origin.
  long nanos();

  /// Returns false if the thread was interrupted.
  boolean sleep(Duration duration);
}
