package dev.labrys.cluster.container;

import dev.labrys.cluster.host.FileTrees;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.apache.commons.codec.digest.DigestUtils;

/// A digest of the contents of an image. Images with the same fingerprint are interchangeable.
final class Fingerprint {

  /// The label with the fingerprint of an image.
  static final String LABEL = "dev.labrys.fingerprint";

  private final MessageDigest digest = DigestUtils.getSha256Digest();

  Fingerprint add(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
    digest.update(bytes);
    return this;
  }

  /// Adds a file, or everything in a folder.
  Fingerprint add(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      for (Path file :
          FileTrees.tree(path).stream().filter(Files::isRegularFile).sorted().toList()) {
        add(path.relativize(file).toString()).addContent(file);
      }
      return this;
    }
    return add(path.getFileName().toString()).addContent(path);
  }

  private Fingerprint addContent(Path file) throws IOException {
    digest.update(ByteBuffer.allocate(Long.BYTES).putLong(Files.size(file)).flip());
    DigestUtils.updateDigest(digest, file);
    return this;
  }

  /// Returns the digest of everything added.
  String text() {
    return HexFormat.of().formatHex(digest.digest());
  }
}
