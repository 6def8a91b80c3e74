package dev.labrys.cluster.host;

import dev.labrys.cluster.Cluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The use of a host by one run: a folder there, and the commands that undo what the run has
/// changed.
///
/// The host runs those commands by itself if the runner dies or its heartbeats stop arriving.
/// Closing the lease runs them too, so there is one way to clean up. The answers to the heartbeats
/// show when the host stalls or becomes unreachable.
///
/// The lease begins with [#acquire], or with its first undo command. This class is thread-safe.
public final class HostLease implements Closeable {
  /// The time within which a host undoes a run whose runner is gone, unless a file sets another.
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

  private static final Script LEASE = Script.of(HostLease.class, "lease.sh");
  private static final String PREFIX = "labrys-lease-";
  private static final String LOCAL_LABEL = "local";

  private final Host host;
  private final Path folder;
  private final Leftovers siblings;
  private final Duration timeout;
  private final Heartbeats heartbeats;

  /// The file of each undo command. Its name has the number of its subject, and sorts in the order
  /// of creation.
  private final Map<Change, String> files = new ConcurrentHashMap<>();

  private final Map<String, Integer> subjects = new ConcurrentHashMap<>();

  private final AtomicInteger fileCount = new AtomicInteger();
  private boolean isAcquired;

  /// Identifies a change, and the command that undoes it.
  ///
  /// The changes of one subject are undone in order, the newest first. Those of different subjects
  /// are undone concurrently, because a command may wait for another: a node may not start until
  /// its partition has healed.
  public record Change(String subject, String name) {
    /// Creates a change that is independent of all others.
    public Change(String name) {
      this(name, name);
    }
  }

  /// @param parent the folder of the host in which to create that of the lease
  /// @param label selects the lease among the [#leftovers]; those of `run` include `run+suffix`
  /// @param timeout the time within which everything is undone if the heartbeats stop
  public HostLease(Host host, Path parent, String label, Duration timeout) {
    this.host = host;
    this.folder = parent.resolve(PREFIX + label + "@" + OwnerTag.next());
    this.siblings = leftovers(host, parent, label);
    this.timeout = timeout;
    this.heartbeats = new Heartbeats(host);
  }

  /// Returns a lease on this machine. It ends only with this process, which may be suspended for
  /// long.
  public static HostLease local() {
    return new HostLease(LocalHost.INSTANCE, localParent(), LOCAL_LABEL, Duration.ofDays(365));
  }

  private static Path localParent() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  public Host host() {
    return host;
  }

  /// Returns the folder, which is removed with all its contents when the lease ends.
  public Path folder() {
    return folder;
  }

  /// Returns a file that exists exactly as long as the lease is held.
  public Path liveFile() {
    return folder.resolve("undo");
  }

  /// Creates the folder and starts the heartbeats, unless that has been done.
  public synchronized void acquire() throws IOException {
    if (!isAcquired) {
      // The last quarter of the timeout is left for the undo commands.
      heartbeats.start(LEASE.command("hold", folder, Math.max(1, timeout.toSeconds() * 3 / 4)));
      isAcquired = true;
    }
  }

  /// Like [#acquire], but first ends the orphaned leases with the same label.
  ///
  /// @throws IOException if another run holds such a lease
  public void acquireExclusively() throws IOException {
    siblings.remove(RunsToClean.ORPHANS);
    acquire();
    if (siblings.list(RunsToClean.ALL).size() > 1) {
      throw new IOException("another run is using " + host.name());
    }
  }

  /// Returns the leases with the same host, parent and label.
  public Leftovers siblings() {
    return siblings;
  }

  /// Reports the stalls of the host, and its loss, to `listener`.
  public void watch(Cluster.HostListener listener) {
    heartbeats.watch(listener);
  }

  /// Returns whether the host has stopped answering. It stays lost, because it undoes the run.
  public boolean isLost() {
    return heartbeats.loss().isPresent();
  }

  /// Fails if the host is lost, so that the caller does not wait for it once more.
  public void requireHeld() throws IOException {
    Optional<String> loss = heartbeats.loss();
    if (loss.isPresent()) {
      throw new IOException(loss.get());
    }
  }

  /// Returns a command for the host, unless that is lost.
  public ExternalCommand command(List<String> words) throws IOException {
    requireHeld();
    return host.command(words);
  }

  /// Returns a command that injects a fault after the host has stored `undo`. Both take one round
  /// trip.
  ///
  /// @param change a later injection of the same change replaces `undo`
  /// @param undo must be harmless if `command` has not taken effect, and if it is repeated
  public ExternalCommand injection(Change change, List<String> command, List<String> undo)
      throws IOException {
    acquire();
    int subject = subjects.computeIfAbsent(change.subject(), _ -> fileCount.incrementAndGet());
    String file =
        files.computeIfAbsent(
            change, _ -> "%d-%08d".formatted(subject, fileCount.incrementAndGet()));
    return command(LEASE.command("inject", folder, file, ShellWords.join(undo), command));
  }

  /// Stores an undo command for a change that the caller is about to make.
  public void arm(Change change, List<String> undo) throws IOException {
    injection(change, List.of("true"), undo).output();
  }

  public boolean isArmed(Change change) {
    return files.containsKey(change);
  }

  /// Runs the undo command of a fault and removes it, if there is one.
  ///
  /// @throws IOException if it fails, or if an injection that has timed out may still take effect
  public void heal(Change change, Duration limit) throws IOException {
    finish("heal", change, limit);
  }

  /// Runs an undo command, and keeps it until it is [disarmed][#disarm].
  public void repeatUndo(Change change, List<String> undo, Duration limit) throws IOException {
    if (!isArmed(change)) {
      arm(change, undo);
    }
    command(LEASE.command("undo", folder, Objects.requireNonNull(files.get(change))))
        .timeout(limit)
        .output();
  }

  /// Removes the undo command of a fault without running it.
  public void disarm(Change change) throws IOException {
    finish("disarm", change, ExternalCommand.DEFAULT_TIMEOUT);
  }

  private void finish(String action, Change change, Duration limit) throws IOException {
    String file = files.get(change);
    if (file != null) {
      command(LEASE.command(action, folder, file)).timeout(limit).output();
      files.remove(change);
    }
  }

  /// Ends a lease whose host no longer exists.
  public synchronized void abandon() {
    isAcquired = false;
    files.clear();
    heartbeats.stop();
  }

  /// Runs the remaining undo commands, and removes the folder.
  @Override
  public synchronized void close() throws IOException {
    if (isAcquired) {
      abandon();
      release(host, folder);
    }
  }

  private static void release(Host host, Path folder) throws IOException {
    host.run(LEASE.command("release", folder));
  }

  /// Returns the [local][#local] leases that runs have left.
  public static Leftovers localLeftovers() {
    return leftovers(LocalHost.INSTANCE, localParent(), LOCAL_LABEL);
  }

  /// Returns this user's leases with a label in a folder of a host. One that is still held by a
  /// runner on another machine is no orphan.
  public static Leftovers leftovers(Host host, Path parent, String label) {
    Pattern line =
        Pattern.compile(
            "(?m)^(held|abandoned) (%s(?:\\+[\\w.-]+)?@(\\w+))$"
                .formatted(Pattern.quote(PREFIX + label)));
    return scope -> {
      List<Leftovers.Leftover> found = new ArrayList<>();
      for (MatchResult lease :
          line.matcher(host.run(LEASE.command("list", parent, PREFIX + label)))
              .results()
              .toList()) {
        Path folder = parent.resolve(lease.group(2));
        boolean isHeld = lease.group(1).equals("held");
        OwnerTag.parse(lease.group(3))
            .filter(tag ->
                scope == RunsToClean.ALL || tag.isGone() || (!isHeld && tag.runner().isEmpty()))
            .ifPresent(tag ->
                found.add(
                    new Leftovers.Leftover(
                        "the faults and files of %s on %s".formatted(folder, host.name()),
                        tag,
                        () -> release(host, folder))));
      }
      return found;
    };
  }
}
