package dev.labrys.simulator;

import dev.labrys.sdk.node.Output;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/// An ordered stream of messages from one process to another; see [Output.Via].
///
/// Its messages travel like any others. It restores their order, discards duplicates, and breaks at
/// the first one that is lost.
final class SimConnection {
  private final SimNode receiver;
  private final long receiverEpoch;
  private final Consumer<Boolean> onEnd;
  private final ArrayDeque<Segment> inFlight = new ArrayDeque<>();
  private boolean isClosing;
  private boolean hasEnded;

  private static final class Segment {
    private final SimNetwork.Fate fate;
    private boolean hasArrived;

    private Segment(SimNetwork.Fate fate) {
      this.fate = fate;
    }
  }

  /// @param onEnd is called at most once, with whether all messages have arrived
  SimConnection(SimNode receiver, Consumer<Boolean> onEnd) {
    this.receiver = receiver;
    this.receiverEpoch = receiver.incarnation();
    this.onEnd = onEnd;
  }

  int receiver() {
    return receiver.number();
  }

  /// Adds a message, and returns what the network must call in place of `fate`.
  SimNetwork.Fate add(SimNetwork.Fate fate) {
    if (hasEnded) {
      return new SimNetwork.Fate(fate.drop(), fate.drop());
    }
    Segment segment = new Segment(fate);
    inFlight.add(segment);
    return new SimNetwork.Fate(
        () -> arrive(segment),
        () -> {
          if (!segment.hasArrived) {
            breakAt(segment);
          }
        });
  }

  void close() {
    isClosing = true;
    deliver();
  }

  /// Tells the sender that the connection has broken. What it has sent so far may still arrive.
  void reset() {
    end(false);
  }

  private void arrive(Segment segment) {
    segment.hasArrived = true;
    deliver();
  }

  private void deliver() {
    while (!inFlight.isEmpty() && inFlight.element().hasArrived) {
      if (receiver.isUp() && receiver.incarnation() == receiverEpoch) {
        inFlight.remove().fate.arrive().run();
      } else {
        breakAt(inFlight.element());
      }
    }
    if (isClosing && inFlight.isEmpty()) {
      end(true);
    }
  }

  /// Breaks the connection, and drops `lost` and all later messages. Earlier messages may still
  /// arrive, even after those of the sender's next connection.
  private void breakAt(Segment lost) {
    while (inFlight.contains(lost)) {
      inFlight.removeLast().fate.drop().run();
    }
    end(false);
  }

  private void end(boolean isComplete) {
    if (!hasEnded) {
      hasEnded = true;
      onEnd.accept(isComplete);
    }
  }
}
