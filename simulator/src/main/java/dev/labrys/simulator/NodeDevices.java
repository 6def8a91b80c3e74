package dev.labrys.simulator;

import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.os.Devices;
import dev.labrys.simulator.os.file.Change;
import dev.labrys.simulator.os.file.Journal;
import dev.labrys.simulator.os.file.PowerLossPolicy;
import dev.labrys.simulator.os.file.Volume;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// The devices of a host, as the outputs of its node.
public final class NodeDevices implements Devices {
  /// The only file on the simulator's disk.
  public static final String JOURNAL = "journal";

  /// How far a node may run ahead of the simulator. It saves a step for each short delay.
  public static final long LOOKAHEAD_NANOS = 1_000_000;

  private final Consumer<Output> outputs;
  private final Consumer<byte[]> events;
  private final Deque<Consumer<Boolean>> syncs = new ArrayDeque<>();

  public NodeDevices(Consumer<Output> outputs, Consumer<byte[]> events) {
    this.outputs = outputs;
    this.events = events;
  }

  /// Mounts the disk of a node that starts, and reports what a power loss has undone.
  ///
  /// @param powerLoss the file system, if the node has lost power since its last start
  public void mount(
      Volume volume,
      Input.Start start,
      Optional<PowerLossPolicy> powerLoss,
      RandomGenerator random) {
    List<Change> journal = Journal.decode(start.files().getOrDefault(JOURNAL, new byte[0]));
    List<Change> survivors =
        powerLoss.map(model -> model.survivors(journal, random)).orElse(journal);
    volume.mount(survivors);
    if (powerLoss.isPresent()) {
      outputs.accept(new Output.Replace(JOURNAL, Journal.encode(survivors)));
      String losses = String.join(", ", volume.lossesOf(journal));
      if (!losses.isEmpty()) {
        outputs.accept(new Output.Fields(losses));
        outputs.accept(new Output.Print("labrys: the power loss has undone " + losses));
      }
    }
  }

  public void complete(Input.Synced sync) {
    syncs.remove().accept(sync.id() != Input.Synced.FAILED);
  }

  @Override
  public void send(int host, byte[] packet) {
    outputs.accept(new Output.Send(host, packet));
  }

  @Override
  public void store(byte[] changes) {
    outputs.accept(new Output.Append(JOURNAL, changes));
  }

  @Override
  public void sync(Consumer<Boolean> done) {
    syncs.add(done);
    outputs.accept(new Output.Sync(0));
  }

  @Override
  public void report(byte[] data) {
    events.accept(data);
  }
}
