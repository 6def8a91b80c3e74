package dev.labrys.experiment.store;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// A digest of the files from which a run is judged: a changed file invalidates the verdict.
public final class Fingerprint {
  private static final String ALGORITHM = "SHA-256";

  private Fingerprint() {}

  /// Returns the digest of all files from which the run is judged.
  public static String of(RunFolder folder) throws IOException {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance(ALGORITHM);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(ALGORITHM + " is not available", e);
    }
    try (OutputStream sink = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
      for (Path file : folder.inputs()) {
        Files.copy(file, sink);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
