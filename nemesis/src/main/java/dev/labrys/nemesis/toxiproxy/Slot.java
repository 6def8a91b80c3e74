package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.toxic.Outlet;
import dev.labrys.nemesis.toxiproxy.toxic.Pipe;
import dev.labrys.nemesis.toxiproxy.toxic.Stage;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import dev.labrys.nemesis.toxiproxy.toxic.ToxicType;
import java.util.random.RandomGenerator;

/// One toxic on one link: its input pipe and its stage. Depending on its toxicity, the toxic may be
/// inactive on this link.
final class Slot {
  private final RandomGenerator random;
  private final Pipe in = new Pipe();
  private Toxic toxic;
  private Stage stage;
  private boolean isActive;

  Slot(Toxic toxic, RandomGenerator random) {
    this.random = random;
    this.toxic = toxic;
    this.stage = toxic.type().stage(toxic.attributes(), random);
    this.isActive = drawActive(toxic);
  }

  /// Decides at random whether the toxic is active on this link. This happens on creation and on
  /// each update, not per message.
  private boolean drawActive(Toxic candidate) {
    return candidate.type() != ToxicType.NOOP && random.nextFloat() < candidate.toxicity();
  }

  Pipe in() {
    return in;
  }

  String name() {
    return toxic.name();
  }

  boolean isActive() {
    return isActive;
  }

  /// Returns the capacity of the input pipe.
  long capacity() {
    return isActive ? stage.capacity() : Stage.ONE_CHUNK;
  }

  /// Returns whether the toxic has dropped bytes, so that the stream can't continue after its
  /// removal.
  boolean hasDroppedData() {
    return isActive && stage.hasDroppedData();
  }

  boolean allowsConnect() {
    return !isActive || stage.allowsConnect();
  }

  boolean refuses() {
    return isActive && stage.refuses();
  }

  /// Forwards the bytes that are due. Returns when to call this method again, or [Stage#NEVER].
  long flow(Outlet out, long nowNanos) {
    if (out.pipe().isEnded()) {
      in.discard();
      return Stage.NEVER;
    }
    if (!isActive) {
      out.takeAll(in);
      return Stage.NEVER;
    }
    return stage.flow(in, out, nowNanos);
  }

  /// Prepares the stage to start in the middle of a stream.
  void startMidStream() {
    stage.startMidStream();
  }

  /// Removes the toxic and forwards its buffered bytes immediately.
  void onRemove(Outlet out) {
    if (!out.pipe().isEnded()) {
      if (isActive) {
        stage.onRemove(out);
      }
      in.emptyInto(out.pipe());
    }
  }

  /// Replaces the toxic with an updated one.
  void update(Toxic newToxic, Outlet out) {
    if (isActive && !out.pipe().isEnded()) {
      stage.beforeUpdate(in, out);
    }
    boolean hadDroppedData = hasDroppedData();
    boolean wasActive = isActive;
    Stage successor = newToxic.type().stage(newToxic.attributes(), random);
    successor.inheritState(stage);
    toxic = newToxic;
    stage = successor;
    isActive = drawActive(newToxic);
    if (wasActive && !isActive && !out.pipe().isEnded()) {
      stage.onRemove(out);
    } else if (!wasActive) {
      stage.startMidStream();
    }
    if (hadDroppedData && !isActive) {
      out.reset();
    }
  }
}
