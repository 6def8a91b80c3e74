package dev.labrys.harness.cli.terminal;

import dev.labrys.history.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Canary files that no run may modify.
///
/// @param digest the hash of their names and contents
record UntouchedFiles(Path folder, String digest) {
  private static final int FILES = 32;
  private static final int BYTES = 1 << 18;

  static UntouchedFiles create(Path folder, Seed seed) throws IOException {
    RandomGenerator random = seed.stream("untouched");
    Files.createDirectory(folder);
    for (int number = 0; number < FILES; number++) {
      byte[] bytes = new byte[BYTES];
      random.nextBytes(bytes);
      Files.write(folder.resolve("file" + number), bytes);
    }
    return new UntouchedFiles(folder, digest(folder));
  }

  void requireIntact() throws IOException {
    if (!digest(folder).equals(digest)) {
      throw new IOException("files were modified in " + folder);
    }
  }

  private static String digest(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      List<Path> sorted = files.sorted().toList();
      for (Path each : sorted) {
        digest.update(each.toString().getBytes());
        digest.update(Files.readAllBytes(each));
      }
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException broken) {
      throw new IllegalStateException("every JDK has SHA-256", broken);
    }
  }
}
