package dev.labrys.simulator;

import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.os.file.Change;
import dev.labrys.simulator.os.file.InodePaths;
import dev.labrys.simulator.os.file.Journal;
import dev.labrys.simulator.os.file.Volume;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Finds the distinct file operations of servers, at which a crash is worth trying.
///
/// A point is an operation on a file name without its numbers, in a context: the latest start,
/// admin request, or change of a directory. Only its first occurrences in that context count, or
/// the appends to a log would crowd out the rest.
public final class CrashPoints implements Observer {
  private static final int OCCURRENCES = 2;
  private static final int MAX_POINTS = 2_000;

  /// Numbers, hashes and random names.
  private static final Pattern VARIABLE =
      Pattern.compile("[A-Za-z0-9]*\\d[A-Za-z0-9]*|[A-Za-z]*[A-Z][A-Za-z]*");

  private final Map<Integer, Disk> disks = new HashMap<>();
  private final SortedSet<String> seen = new TreeSet<>();
  private Consumer<Entry> onCrash = _ -> {};

  /// The file operation and crash point of the latest output; each may be empty.
  private String operation = "";

  private String point = "";

  /// What begins a context, besides the change of a directory.
  public enum Activity {
    FIRST_START,
    RESTART,
    SNAPSHOT,
    MEMBERSHIP_CHANGE
  }

  private static final class Disk {
    private final InodePaths names = new InodePaths();
    private final Map<String, Integer> counts = new HashMap<>();
    private String context = "";

    void begin(String next) {
      context = next;
      counts.clear();
    }
  }

  CrashPoints() {}

  /// Returns an observer that adds the file operations of servers to a trace.
  public static Observer tracing(Consumer<Trace.Line> lines) {
    CrashPoints points = new CrashPoints();
    return new Observer() {
      @Override
      public void output(long nanos, int node, Output output) {
        points.output(nanos, node, output);
        if (!points.operation.isEmpty()) {
          lines.accept(new Trace.Line(nanos, node, "file", Map.of("operation", points.operation)));
        }
      }
    };
  }

  /// Sets the listener for each crash right after a file operation.
  public void onCrash(Consumer<Entry> listener) {
    onCrash = listener;
  }

  public List<String> seen() {
    return List.copyOf(seen);
  }

  public void begin(Activity activity) {
    disks.values().forEach(disk -> disk.begin(activity.name()));
  }

  boolean isAtPoint() {
    return !point.isEmpty();
  }

  void crash(int node, CrashTrigger.Loss loss) {
    if (!operation.isEmpty()) {
      onCrash.accept(
          new Entry.CrashedAfter(
              NodeId.numbered(node).name(),
              operation,
              point,
              loss == CrashTrigger.Loss.POWER_LOSS));
    }
  }

  @Override
  public void input(long nanos, int node, Input input) {
    if (input instanceof Input.Start start) {
      disk(node).begin((start.files().isEmpty() ? Activity.FIRST_START : Activity.RESTART).name());
    }
  }

  private Disk disk(int node) {
    return disks.computeIfAbsent(node, _ -> new Disk());
  }

  @Override
  public void output(long nanos, int node, Output output) {
    operation = "";
    point = "";
    if (output instanceof Output.Append(String file, byte[] changes)
        && file.equals(NodeDevices.JOURNAL)) {
      observe(disk(node), Journal.first(changes));
    } else if (output instanceof Output.Replace(String file, byte[] survivors)
        && file.equals(NodeDevices.JOURNAL)) {
      // A power loss may have undone renames.
      Journal.decode(survivors).forEach(disk(node).names::apply);
    }
  }

  private void observe(Disk disk, Change change) {
    operation = describe(change, disk.names);
    disk.names.apply(change);
    String general = VARIABLE.matcher(operation).replaceAll("*");
    int count = disk.counts.merge(general, 1, Integer::sum);
    if (change instanceof Change.Link
        || change instanceof Change.Unlink
        || change instanceof Change.Rename) {
      point = general;
      disk.begin(general);
    } else if (!operation.isEmpty() && count <= OCCURRENCES) {
      point = "%s, number %d after %s".formatted(general, count, disk.context);
    }
    if (isAtPoint() && seen.size() < MAX_POINTS) {
      seen.add(point);
    }
  }

  private static String describe(Change change, InodePaths names) {
    Path path = Volume.DATA_FOLDER.relativize(names.of(change.inode()));
    return switch (change) {
      case Change.Link link -> "the creation of " + path.resolve(link.name());
      case Change.Unlink unlink -> "the removal of " + path.resolve(unlink.name());
      case Change.Rename(Change.Unlink from, Change.Link to) ->
          "the renaming of %s to %s".formatted(from.name(), path.resolve(to.name()));
      case Change.Write _ -> "a write to " + path;
      case Change.Resize _ -> "a change of the size of " + path;
      case Change.Sync _ when change.inode() == Change.ALL -> "a sync of all files";
      case Change.Sync _ ->
          "a sync of " + (path.toString().isEmpty() ? "the data directory" : path);
      case Change.Touch _, Change.Replace _ -> "";
    };
  }
}
