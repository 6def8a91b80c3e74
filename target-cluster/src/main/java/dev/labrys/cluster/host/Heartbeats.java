package dev.labrys.cluster.host;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.config.Durations;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// The heartbeats of a [HostLease]: numbers that a command on the host echoes. This class is
/// thread-safe.
final class Heartbeats {
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final Duration MAX_UNREPORTED = Duration.ofSeconds(1);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  /// The number of unanswered heartbeats after which the host is lost. Counting them, instead of
  /// reading the clock, keeps a stall of this machine from looking like one.
  private static final int MAX_UNANSWERED = 100;

  private final Host host;

  /// The times at which the unanswered heartbeats were sent.
  private final Deque<Long> sent = new ArrayDeque<>();

  private Optional<Cluster.HostListener> listener = Optional.empty();
  private Optional<String> loss = Optional.empty();
  private long minRoundTripNanos = Long.MAX_VALUE;
  private long reportedNanos = System.nanoTime();
  private volatile boolean hasAnswered;
  private volatile boolean isStopped;

  Heartbeats(Host host) {
    this.host = host;
  }

  /// Starts the command, and waits for its first answer.
  void start(List<String> command) throws IOException {
    Process session = host.start(command);
    Thread.ofPlatform().daemon().name("heartbeats to " + host.name()).start(() -> send(session));
    Thread.ofPlatform()
        .daemon()
        .name("heartbeats from " + host.name())
        .start(() -> receive(session));
    Await.untilUninterruptibly(START_TIMEOUT, () -> hasAnswered || !session.isAlive());
    if (!hasAnswered) {
      stop();
      InputStream errors = session.getErrorStream();
      String cause =
          new String(errors.readNBytes(errors.available()), StandardCharsets.UTF_8).strip();
      throw new IOException(
          "can't hold a session on %s: %s"
              .formatted(
                  host.name(),
                  cause.isEmpty()
                      ? "its shell must pass on standard input, as 'docker exec -i' does"
                      : cause));
    }
  }

  private void send(Process session) {
    try (OutputStream out = session.getOutputStream()) {
      for (long beat = 1; !isStopped && isWorthSending(); beat++) {
        out.write((beat + "\n").getBytes(StandardCharsets.US_ASCII));
        out.flush();
        Await.sleep(INTERVAL);
      }
    } catch (IOException _) {
      // The receiver reports the end of the session.
    }
    // A process that ends without its input leaves the lease to its timeout.
    Await.untilUninterruptibly(Duration.ofSeconds(1), () -> !session.isAlive());
    if (hasAnswered || session.isAlive()) {
      session.destroy();
    }
  }

  private synchronized boolean isWorthSending() {
    if (hasAnswered && sent.size() >= MAX_UNANSWERED && !host.isLocal()) {
      lose("it has not answered for " + Durations.format(INTERVAL.toNanos() * MAX_UNANSWERED));
    }
    if (hasAnswered
        && !sent.isEmpty()
        && System.nanoTime() - Math.max(sent.element(), reportedNanos) > MAX_UNREPORTED.toNanos()) {
      // The run may end before the answer arrives.
      reportStall(sent.element());
    }
    sent.add(System.nanoTime());
    return loss.isEmpty();
  }

  private void receive(Process session) {
    try (BufferedReader in = session.inputReader()) {
      // A login script may print other lines.
      in.lines().filter(line -> line.matches("\\d+")).forEach(_ -> onAnswer());
    } catch (IOException | UncheckedIOException _) {
      // The session has ended either way.
    }
    lose("its connection was closed");
  }

  private synchronized void onAnswer() {
    Long sentNanos = sent.poll();
    if (sentNanos != null) {
      minRoundTripNanos = Math.min(minRoundTripNanos, System.nanoTime() - sentNanos);
      reportStall(sentNanos);
      hasAnswered = true;
    }
  }

  /// The heartbeats that are queued behind a late one belong to the same stall, which is reported
  /// once.
  private void reportStall(long sentNanos) {
    long fromNanos = Math.max(sentNanos + minRoundTripNanos, reportedNanos);
    reportedNanos = System.nanoTime();
    listener.ifPresent(each -> each.stalled(host.name(), fromNanos, reportedNanos - fromNanos));
  }

  private synchronized void lose(String cause) {
    if (!isStopped && hasAnswered && loss.isEmpty()) {
      loss = Optional.of("the host %s became unreachable: %s".formatted(host.name(), cause));
      listener.ifPresent(this::watch);
    }
  }

  synchronized void watch(Cluster.HostListener other) {
    listener = Optional.of(other);
    loss.ifPresent(reason -> other.lost(reportedNanos, reason));
  }

  /// Returns why the host is lost; empty if it is not.
  synchronized Optional<String> loss() {
    return loss;
  }

  /// Ends the session without reporting a loss.
  void stop() {
    isStopped = true;
  }
}
