package dev.labrys.cluster.host;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/// Identifies the owner of a resource on the host.
///
/// The owner draws a tag before it creates a resource, and the call that creates the resource also
/// attaches the tag: in the name of a folder, disk, namespace, firewall table or proxy, in a label
/// of a container, or in the environment of a process. So a resource never exists without its tag,
/// and [Leftovers] finds it whenever its owner is killed.
///
/// A tag encodes a [ProcessIdentity], with the place and start time hashed. It reveals nothing
/// about the owner, but processes in the same PID namespace can check whether the owner has exited.
///
/// @param text letters, digits and `_`; unique for each run
public record OwnerTag(String text) {
  /// The environment variable that holds the tag of a process. Its descendants inherit it.
  public static final String VARIABLE = "LABRYS_OWNER";

  /// The place, the PID, the start time and a counter.
  private static final Pattern FORMAT =
      Pattern.compile("[0-9a-f]{16}_\\d{1,18}_[0-9a-f]{16}_\\d{1,18}");

  private static final ProcessIdentity SELF = ProcessIdentity.self();
  private static final AtomicLong COUNT = new AtomicLong();

  public OwnerTag {
    if (!FORMAT.matcher(text).matches()) {
      throw new IllegalArgumentException("invalid run tag: " + text);
    }
  }

  /// Returns a new tag owned by this JVM.
  public static OwnerTag next() {
    return of(SELF, COUNT.incrementAndGet());
  }

  /// Returns one of the tags of `runner`.
  public static OwnerTag of(ProcessIdentity runner, long count) {
    return new OwnerTag(
        "%s_%d_%s_%d"
            .formatted(digest(runner.place()), runner.pid(), digest(runner.started()), count));
  }

  /// Parses a tag; empty if `text` is malformed.
  public static Optional<OwnerTag> parse(String text) {
    return FORMAT.matcher(text).matches() ? Optional.of(new OwnerTag(text)) : Optional.empty();
  }

  /// Returns whether the owner is known to have exited. Always `false` for an owner on another
  /// machine or in another PID namespace.
  public boolean isGone() {
    return isLocal() && runner().isEmpty();
  }

  /// Returns the owner if it is alive and in this PID namespace.
  public Optional<ProcessHandle> runner() {
    String[] parts = text.split("_", -1);
    return isLocal()
        ? ProcessHandle.of(Long.parseLong(parts[1]))
            .map(ProcessIdentity::of)
            .filter(found -> digest(found.started()).equals(parts[2]))
            .flatMap(ProcessIdentity::find)
        : Optional.empty();
  }

  /// Returns whether a cleanup with this scope removes the resource.
  public boolean isIn(RunsToClean scope) {
    return switch (scope) {
      case ORPHANS -> isGone();
      case ALL -> isLocal();
    };
  }

  /// Returns ten hexadecimal digits that stand for this tag where it is too long, as in the name of
  /// a network interface.
  public String shortId() {
    return digest(text).substring(0, 10);
  }

  private boolean isLocal() {
    return text.startsWith(digest(SELF.place()));
  }

  private static String digest(String value) {
    return DigestUtils.sha256Hex(value).substring(0, 16);
  }

  @Override
  public String toString() {
    return text;
  }
}
