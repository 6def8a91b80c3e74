package dev.labrys.cluster.process;

import dev.labrys.cluster.host.Leftovers;
import dev.labrys.cluster.host.LocalHost;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.cluster.machine.ProcessCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The processes that have an [OwnerTag] in their environment; none without `/proc`.
///
/// Nodes are rarely left behind, since their guard kills them when the runner exits. Usually only
/// daemons remain, which have left the process group of their node.
public final class ProcessLeftovers implements Leftovers {

  private static final Pattern TAG = Pattern.compile("(?:^|\0)" + OwnerTag.VARIABLE + "=(\\w+)\0");

  @Override
  public List<Leftover> list(RunsToClean scope) {
    List<Leftover> leftovers = new ArrayList<>();
    byOwner()
        .forEach((owner, processes) -> {
          for (ProcessHandle process : processes) {
            if (owner.isGone() || (owner.isIn(scope) && isOfThisUser(process))) {
              leftovers.add(new Leftover(name(process), owner, () -> kill(owner)));
            }
          }
        });
    return leftovers;
  }

  /// Returns whether a process belongs to this user. Another user could forge a tag, to have
  /// `labrys clean --all` stop any process as its runner.
  private static boolean isOfThisUser(ProcessHandle process) {
    return process.info().user().equals(ProcessHandle.current().info().user());
  }

  /// Omits the arguments, which may contain secrets.
  private static String name(ProcessHandle process) {
    return "process %d (%s)".formatted(process.pid(), process.info().command().orElse("exited"));
  }

  /// Kills the processes with a tag, the groups that they lead, and any that they start meanwhile.
  static void kill(OwnerTag owner) throws IOException {
    LocalHost.INSTANCE.run(ProcessCommands.destroyTagged(owner));
  }

  private static Map<OwnerTag, List<ProcessHandle>> byOwner() {
    ProcessHandle self = ProcessHandle.current();
    Map<OwnerTag, List<ProcessHandle>> found = new LinkedHashMap<>();
    for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
      if (!process.equals(self)) {
        ownerOf(process)
            .ifPresent(owner -> found.computeIfAbsent(owner, _ -> new ArrayList<>()).add(process));
      }
    }
    return found;
  }

  private static Optional<OwnerTag> ownerOf(ProcessHandle process) {
    try {
      Path environment = Path.of("/proc", Long.toString(process.pid()), "environ");
      Matcher tag = TAG.matcher(Files.readString(environment, StandardCharsets.ISO_8859_1));
      return tag.find() ? OwnerTag.parse(tag.group(1)) : Optional.empty();
    } catch (IOException _) {
      // The process has exited, or belongs to another user.
      return Optional.empty();
    }
  }
}
