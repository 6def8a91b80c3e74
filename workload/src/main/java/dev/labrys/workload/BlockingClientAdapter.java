package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.time.Timeline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Adapts a blocking [Client] to callbacks. Each call blocks the invoking thread.
///
/// A call that overruns its timeout by one second is interrupted. After another second it is
/// abandoned, and its outcome is unknown.
final class BlockingClientAdapter implements AdaptiveTimeout.TimedClient {
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /// The number of watchdog checks before an overdue call is interrupted. Counting checks instead
  /// of elapsed time avoids blaming the client when the whole machine stalls.
  private static final int CHECKS_BEFORE_INTERRUPT = 10;

  private static final int CHECKS_BEFORE_ABANDONING = 20;

  private final Client client;

  private final Timeline timeline;
  private @Nullable Call current;
  private boolean isCheckScheduled;

  private static final class Call {
    final Thread thread = Thread.currentThread();
    final Duration timeout;
    final long deadlineNanos;
    final Consumer<Reply> callback;
    int checks;

    Call(Duration timeout, long deadlineNanos, Consumer<Reply> callback) {
      this.timeout = timeout;
      this.deadlineNanos = deadlineNanos;
      this.callback = callback;
    }
  }

  BlockingClientAdapter(Client client, Timeline timeline) {
    this.client = client;
    this.timeline = timeline;
  }

  @Override
  public void invoke(Action action, Duration timeout, Consumer<Reply> callback) {
    Call call = new Call(timeout, timeline.nowNanos() + timeout.toNanos(), callback);
    begin(call);
    Reply reply;
    try {
      reply = client.invoke(action, timeout);
    } catch (Throwable thrown) { // not even an Error from a client may abort the run
      reply =
          isInterrupted(call)
              ? Reply.unknown("the client was interrupted")
              : broken("threw " + thrown);
    }
    if (end(call)) {
      callback.accept(reply);
    }
  }

  /// A client that breaks its contract may hide what the system did, so the run must not pass.
  private static Reply broken(String failure) {
    return Reply.unknown("the test is at fault: the client " + failure)
        .asMalformed(Reply.Form.UNREADABLE);
  }

  private synchronized boolean isInterrupted(Call call) {
    return call.checks >= CHECKS_BEFORE_INTERRUPT;
  }

  private synchronized void begin(Call call) {
    current = call;
    scheduleCheck(call.deadlineNanos);
  }

  private void scheduleCheck(long timeNanos) {
    if (!isCheckScheduled) {
      isCheckScheduled = true;
      timeline.at(timeNanos, this::check);
    }
  }

  /// Marks the end of `call`. Returns false if it has been abandoned.
  private synchronized boolean end(Call call) {
    // Clear the interrupt: it was meant for this call, not for the thread's next task.
    boolean _ = Thread.interrupted();
    boolean isCurrent = current == call;
    current = null;
    return isCurrent;
  }

  private void check() {
    Call abandoned = findAbandoned();
    if (abandoned != null) {
      abandoned.callback.accept(
          broken("did not return within " + abandoned.timeout.toMillis() + " ms"));
    }
  }

  private synchronized @Nullable Call findAbandoned() {
    isCheckScheduled = false;
    Call call = current;
    if (call == null) {
      return null;
    }
    long now = timeline.nowNanos();
    if (now < call.deadlineNanos) {
      scheduleCheck(call.deadlineNanos);
      return null;
    }
    call.checks++;
    if (call.checks >= CHECKS_BEFORE_ABANDONING) {
      current = null;
      return call;
    }
    if (call.checks >= CHECKS_BEFORE_INTERRUPT) {
      call.thread.interrupt();
    }
    scheduleCheck(now + CHECK_NANOS);
    return null;
  }
}
