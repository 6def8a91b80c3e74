package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A directory with a Raft from the MIT 6.824 or 6.5840 labs, or from their Rust version.
///
/// @param directory the folder of the Raft package or module
/// @param implemented the last part that it attempts
record LabTree(Path directory, Language language, Part implemented) {
  private static final Path TESTS = Path.of("systems", "lab", "tests.yaml");
  private static final String SETTING = "through";
  private static final int MAX_DEPTH = 12;

  /// The course's own files in the Raft package, which use every part.
  private static final Set<String> COURSE_FILES =
      Set.of(
          "config.go",
          "persister.go",
          "server.go",
          "test.go",
          "proxy.go",
          "config.rs",
          "persister.rs",
          "tests.rs");

  private static final Pattern COMMENT = Pattern.compile("//[^\\n]*|/\\*[\\s\\S]*?\\*/");

  private static final Pattern CONSTRUCTOR =
      Pattern.compile("func Make\\(\\s*\\w+ \\[\\]\\*labrpc\\.ClientEnd");

  enum Language {
    GO("lab", ".go", 1, "../labrpc", "labrpc and labgob next to it"),
    RUST("rust-lab", ".rs", MAX_DEPTH, "../../../labrpc", "labrpc and labcodec next to its crate");

    private final String system;
    private final String extension;
    private final int sourceDepth;
    private final String labrpc;
    private final String libraries;

    Language(String system, String extension, int sourceDepth, String labrpc, String libraries) {
      this.system = system;
      this.extension = extension;
      this.sourceDepth = sourceDepth;
      this.labrpc = labrpc;
      this.libraries = libraries;
    }
  }

  /// The parts of the lab. A part counts as implemented if the source attempts it, so that a broken
  /// part is still tested.
  enum Part {
    A("leader election", "", ""),
    B(
        "log replication",
        "ApplyMsg\\s*\\{|\\bCommand(Index|Valid)\\s*=|\\b[aA]pply\\w*\\s*<-",
        "ApplyMsg::Command|(?<!(struct|enum|impl|for)"
            + " )ApplyMsg\\s*\\{|apply\\w*\\s*\\.\\w*send\\("),
    C(
        "persistence",
        "\\.Save(RaftState|StateAndSnapshot)?\\(",
        "\\.save_(raft_state|state_and_snapshot)\\("),
    D(
        "snapshots",
        "\\) Snapshot\\(\\w+ int, \\w+ \\[\\]byte\\) \\{\\s*[^}\\s]",
        "ApplyMsg::Snapshot\\b");

    private final String title;
    private final Pattern goEvidence;
    private final Pattern rustEvidence;

    Part(String title, String goEvidence, String rustEvidence) {
      this.title = title;
      this.goEvidence = Pattern.compile(goEvidence);
      this.rustEvidence = Pattern.compile(rustEvidence);
    }

    boolean isAttempted(Language language, String source) {
      return switch (language) {
        // Snapshots were not part of the Raft's interface before 2021.
        case GO ->
            goEvidence.matcher(source).find() && (this != D || source.contains("SnapshotValid"));
        case RUST -> rustEvidence.matcher(source).find();
      };
    }

    /// Parses a name such as `3C`. The number of the lab depends on the year.
    static Part parse(String name) {
      if (!name.matches("(?i)[23]?[A-D]")) {
        throw new InvalidInputException(
            "unknown part '%s'; expected 3A, 3B, 3C or 3D".formatted(name));
      }
      return valueOf(name.substring(name.length() - 1).toUpperCase(Locale.ROOT));
    }
  }

  private static Part lastPart(Path raft, Language language) throws IOException {
    String source = source(raft, language);
    return Stream.of(Part.values())
        .filter(part -> part.isAttempted(language, source))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /// Finds the Raft package in or below `directory`.
  ///
  /// @return empty if there is none
  /// @throws InvalidInputException if there are several, or the tree can't be read
  static Optional<LabTree> find(Path directory) {
    try {
      List<Path> packages = packages(directory.toRealPath(), MAX_DEPTH);
      if (packages.size() > 1) {
        throw new InvalidInputException(
            "%s contains %d copies of the lab; specify one of them:%s"
                .formatted(
                    directory,
                    packages.size(),
                    packages.stream().map(path -> "\n  " + path).collect(Collectors.joining())));
      }
      if (packages.isEmpty()) {
        return Optional.empty();
      }
      Path raft = packages.getFirst();
      Language language = isRustModule(raft) ? Language.RUST : Language.GO;
      if (!Files.isDirectory(raft.resolve(language.labrpc))) {
        throw new InvalidInputException(
            raft + " can't be built: copy the course's directories " + language.libraries);
      }
      return Optional.of(new LabTree(raft, language, lastPart(raft, language)));
    } catch (IOException | UncheckedIOException e) {
      throw new InvalidInputException("can't read %s: %s".formatted(directory, e), e);
    }
  }

  /// Returns the lab's Rust modules, and the Go packages of any name that declare its `Make`.
  private static List<Path> packages(Path directory, int depth) throws IOException {
    if (isRustModule(directory) || CONSTRUCTOR.matcher(source(directory, Language.GO)).find()) {
      return List.of(directory);
    }
    List<Path> packages = new ArrayList<>();
    try (Stream<Path> children = Files.list(directory)) {
      for (Path child : children.sorted().toList()) {
        if (depth > 0
            && Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
            && Files.isReadable(child)
            && !String.valueOf(child.getFileName()).startsWith(".")) {
          packages.addAll(packages(child, depth - 1));
        }
      }
    }
    return packages;
  }

  private static boolean isRustModule(Path directory) {
    return directory.endsWith("src/raft") && Files.exists(directory.resolve("persister.rs"));
  }

  /// Returns the student's code without comments.
  private static String source(Path raft, Language language) throws IOException {
    StringBuilder source = new StringBuilder();
    try (Stream<Path> files = Files.walk(raft, language.sourceDepth)) {
      for (Path file : files.toList()) {
        String name = String.valueOf(file.getFileName());
        if (name.endsWith(language.extension)
            && !name.endsWith("_test.go")
            && !COURSE_FILES.contains(name)
            && Files.isRegularFile(file)) {
          source.append(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        }
      }
    }
    return COMMENT.matcher(source).replaceAll("");
  }

  SystemUnderTest system() {
    return describe(Path.of("systems", language.system, "system.yaml"));
  }

  /// Returns the system whose `simulate` command runs the tests in the Raft package.
  SystemUnderTest tests() {
    if (language != Language.GO) {
      throw new InvalidInputException(
          "%s is in Rust, but only the tests of the Go labs run in virtual time; use 'labrys hunt' or 'cargo test'"
              .formatted(directory));
    }
    return describe(TESTS);
  }

  /// Returns `chosen` with the last part to test as a letter.
  Settings resolve(Settings chosen) {
    if (!chosen.has(SETTING)) {
      return chosen;
    }
    Part last = Part.parse(chosen.text(SETTING));
    if (last == Part.D && implemented != Part.D) {
      throw new InvalidInputException(
          "%s has no implementation of Snapshot(index, snapshot); use --set through=3C"
              .formatted(directory));
    }
    return chosen.with(SETTING, last.name());
  }

  private SystemUnderTest describe(Path file) {
    String text =
        ReadyMadeSystems.text(file)
            .replace("@THROUGH@", implemented.name())
            .replace("@DIRECTORY@", "'" + directory.toString().replace("'", "''") + "'");
    return SystemFileParser.parse(file, text, Optional.of(this));
  }

  /// Returns a sentence that names the parts that are not tested; empty if there are none.
  static Optional<String> describeUntested(Settings settings) {
    String parts =
        Stream.of(Part.values())
            .filter(part -> part.compareTo(Part.parse(settings.text(SETTING))) > 0)
            .map(part -> "%s (3%s)".formatted(part.title, part))
            .collect(Collectors.joining(", "));
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of("not tested: %s; use --set through=PART".formatted(parts));
  }
}
