package dev.labrys.experiment.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/// The metadata of the files from which a run is judged. If it is unchanged, their [Fingerprint]
/// does not need to be recomputed.
///
/// This relies on the ctime of Linux and macOS file systems, which users cannot reset.
public final class FileStamp {
  /// The stamp on file systems without a ctime.
  static final String NONE = "";

  private static final String ATTRIBUTES = "unix:ino,size,lastModifiedTime,ctime";

  private FileStamp() {}

  public static String of(RunFolder folder) throws IOException {
    StringBuilder stamp = new StringBuilder();
    for (Path file : folder.inputs()) {
      Map<String, Object> attributes;
      try {
        attributes = Files.readAttributes(file, ATTRIBUTES);
      } catch (UnsupportedOperationException e) {
        return NONE;
      }
      stamp.append(new TreeMap<>(attributes));
    }
    return stamp.toString();
  }
}
