package dev.labrys.cluster.host;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A host behind a local command, such as `ssh n1`, to which a command line is appended as one
/// argument.
///
/// With `ssh`, the user's configuration applies, and all commands share one connection.
public final class RemoteShell implements ShellHost {
  /// The variable with the command that replaces `ssh` for `--hosts`, such as `ssh -F my.conf`.
  public static final String SSH_VARIABLE = "LABRYS_SSH";

  private static final Script ROOT = Script.of(RemoteShell.class, "root.sh");

  /// With these options, nothing waits for a password, or for more than ten seconds for a host that
  /// is gone. The connection ends soon after its last command, even if the runner is killed.
  private static final List<String> SSH_OPTIONS =
      List.of(
          "BatchMode=yes",
          "RequestTTY=no",
          "ClearAllForwardings=yes",
          "ConnectTimeout=10",
          "ServerAliveInterval=2",
          "ServerAliveCountMax=5",
          "ControlMaster=auto",
          "ControlPersist=5");

  private final String name;
  private final List<String> prefix;
  private final String rootPrefix;

  /// Deletes the socket through which commands share an SSH connection.
  private final Closeable socket;

  /// @param words the local command
  /// @param rootPrefix what makes a command run as root there, such as `sudo -n`; may be empty
  public RemoteShell(String name, List<String> words, String rootPrefix) throws IOException {
    this.name = name;
    this.rootPrefix = rootPrefix;
    this.prefix = new ArrayList<>(words);
    if (Path.of(words.getFirst()).endsWith("ssh")) {
      // The path of a socket is limited to about 100 bytes.
      Path folder = new TemporaryFolders(Path.of("/tmp")).create("ssh");
      this.socket = TemporaryFolders.deleteLater(folder);
      prefix.addAll(1, SSH_OPTIONS.stream().map(option -> "-o" + option).toList());
      prefix.add(1, "-oControlPath=" + folder.resolve("s"));
    } else {
      this.socket = () -> {};
    }
  }

  /// Returns the host at an SSH destination, such as `admin@n1`.
  public static RemoteShell ssh(String destination) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(System.getenv().getOrDefault(SSH_VARIABLE, "ssh").strip().split("\\s+")));
    words.add(destination);
    return new RemoteShell(destination, words, "sudo -n");
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public ProcessBuilder builder(List<String> command) {
    List<String> words = new ArrayList<>(prefix);
    words.add("exec " + ShellWords.join(command));
    return LocalHost.INSTANCE.builder(words);
  }

  @Override
  public List<String> asRoot(List<String> command) {
    return rootPrefix.isEmpty() ? command : ROOT.command(rootPrefix, command);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
