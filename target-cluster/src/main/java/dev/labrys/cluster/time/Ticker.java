package dev.labrys.cluster.time;

import java.time.Duration;

/// A real or simulated time source for blocking code.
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
            // Callers use this to pace periodic work and to back off.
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

  /// Sleeps for `duration`. Returns false if the thread was interrupted.
  boolean sleep(Duration duration);
}
