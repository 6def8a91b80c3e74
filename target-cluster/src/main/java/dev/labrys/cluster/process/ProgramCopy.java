package dev.labrys.cluster.process;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.host.OwnerTag;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The files of a program, copied to the same paths below a folder of another host.
///
/// @param paths the files and folders on this machine
public record ProgramCopy(Set<Path> paths, Path root) {
  /// The copy of a program that runs on this machine.
  static final ProgramCopy NONE = new ProgramCopy(Set.of(), Path.of("/"));

  /// Copies `paths` to a host.
  ///
  /// @param runs the folder of the saved runs, which may be among the files of a project
  public static ProgramCopy upload(Set<Path> paths, Path runs, RemoteHost host) throws IOException {
    Path root = host.lease().folder().resolve("files-" + OwnerTag.next().shortId());
    List<Path> outermost =
        paths.stream()
            .filter(path ->
                paths.stream().noneMatch(other -> !other.equals(path) && path.startsWith(other)))
            .toList();
    host.lease().host().copy(outermost, runs, root);
    return new ProgramCopy(Set.copyOf(outermost), root);
  }

  /// Returns `text` with each mention of a copied path replaced by that of its copy.
  String translate(String text) {
    if (paths.isEmpty()) {
      return text;
    }
    String any =
        paths.stream().map(path -> Pattern.quote(path.toString())).collect(Collectors.joining("|"));
    // A path may follow an option directly, as in -I/path.
    return text.replaceAll(
        "(?<![\\w./-]{3}|[./])(?:%s)(?![\\w.-])".formatted(any),
        Matcher.quoteReplacement(root.toString()) + "$0");
  }

  /// Returns `launch` with the paths in its files translated. Those in its command and environment
  /// are left to the caller.
  Launch withTranslatedFiles(Launch launch) {
    Map<String, String> files = new HashMap<>(launch.files());
    files.replaceAll((_, text) -> translate(text));
    return new Launch(launch.command(), launch.environment(), launch.ready(), files);
  }
}
