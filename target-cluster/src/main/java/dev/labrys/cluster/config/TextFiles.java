package dev.labrys.cluster.config;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the files that users write.
public final class TextFiles {
  private TextFiles() {}

  /// Returns the text of a file.
  ///
  /// @throws InvalidInputException naming the file, if it is not UTF-8
  public static String read(Path file) throws IOException {
    try {
      return Files.readString(file);
    } catch (CharacterCodingException e) {
      throw new InvalidInputException(file + " is not UTF-8 text", e);
    }
  }
}
