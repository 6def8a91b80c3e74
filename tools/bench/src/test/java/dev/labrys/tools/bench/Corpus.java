package dev.labrys.tools.bench;

import dev.labrys.checker.Status;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Models;
import dev.labrys.history.History;
import dev.labrys.history.io.HistoryReader;
import dev.labrys.history.io.KeyLocation;
import dev.labrys.history.io.ReadOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/// Histories with known verdicts, listed in a table.
///
/// The first line of `expected.tsv` names the columns. Only `file`, `model` and `expected` are
/// read.
final class Corpus {
  private static final String TABLE = "expected.tsv";
  private static final String ARCHIVE = ".tar.gz";

  private final List<Entry> entries;
  private final Map<String, byte[]> files;

  /// One history.
  ///
  /// @param name the name of the file without its directory
  /// @param group the group for totals: histories of the same model from the same source
  /// @param keys where to find each operation's key
  record Entry(String name, String group, Model<?> model, KeyLocation keys, Status expected) {}

  private Corpus(List<Entry> entries, Map<String, byte[]> files) {
    this.entries = entries;
    this.files = files;
  }

  /// Reads the corpus in `folder`: all files under it, and the members of its archives.
  ///
  /// @throws IllegalArgumentException if the table is malformed or names a missing history
  static Corpus in(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      throw new IllegalArgumentException(folder + ": no such directory");
    }
    List<Entry> entries = entries(folder.resolve(TABLE));
    Map<String, byte[]> files = files(folder);
    for (Entry entry : entries) {
      if (!files.containsKey(entry.name())) {
        throw new IllegalArgumentException(
            "%s lists %s, which was not found in %s or its archives"
                .formatted(TABLE, entry.name(), folder));
      }
    }
    return new Corpus(entries, files);
  }

  List<Entry> entries() {
    return entries;
  }

  History history(Entry entry) throws IOException {
    byte[] bytes = files.getOrDefault(entry.name(), new byte[0]);
    try (HistoryReader reader =
        HistoryReader.open(
            new ByteArrayInputStream(bytes),
            entry.name(),
            ReadOptions.standard().withKeys(entry.keys()))) {
      return reader.readAll();
    }
  }

  private static Map<String, byte[]> files(Path folder) throws IOException {
    List<Path> paths;
    try (Stream<Path> walk = Files.walk(folder)) {
      paths = walk.filter(Files::isRegularFile).sorted().toList();
    }
    Map<String, byte[]> files = new HashMap<>();
    for (Path path : paths) {
      String name = path.getFileName().toString();
      byte[] bytes = Files.readAllBytes(path);
      if (name.endsWith(ARCHIVE)) {
        addMembers(bytes, files);
      } else {
        files.put(name, bytes);
      }
    }
    return files;
  }

  private static void addMembers(byte[] archive, Map<String, byte[]> files) throws IOException {
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)))) {
      for (TarArchiveEntry member = tar.getNextEntry();
          member != null;
          member = tar.getNextEntry()) {
        if (member.isFile()) {
          files.putIfAbsent(baseName(member.getName()), tar.readAllBytes());
        }
      }
    }
  }

  private static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private static List<Entry> entries(Path table) throws IOException {
    List<String> lines = Files.readAllLines(table);
    if (lines.isEmpty()) {
      throw new IllegalArgumentException(table + " is empty; expected a header line");
    }
    List<String> columns = Arrays.asList(lines.getFirst().split("\t", -1));
    List<Entry> entries = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      String location = table + ":" + (i + 1);
      List<String> cells = Arrays.asList(lines.get(i).split("\t", -1));
      entries.add(
          entry(
              location,
              cell(location, columns, cells, "file"),
              cell(location, columns, cells, "model"),
              cell(location, columns, cells, "expected")));
    }
    if (entries.isEmpty()) {
      throw new IllegalArgumentException(table + " lists no histories");
    }
    return entries;
  }

  private static String cell(
      String location, List<String> columns, List<String> cells, String column) {
    int index = columns.indexOf(column);
    if (index < 0 || index >= cells.size()) {
      throw new IllegalArgumentException("%s: missing column '%s'".formatted(location, column));
    }
    return cells.get(index);
  }

  private static Entry entry(String location, String name, String model, String expected) {
    // Map the model names of the public corpus to ours.
    String modelName =
        switch (model) {
          case "etcd-cas-register" -> "cas-register";
          case "kv-string(get/put/append)" -> "kv-string";
          default -> model;
        };
    KeyLocation keys =
        model.equals("kv") || model.equals("kv-append") ? KeyLocation.TUPLE : KeyLocation.FIELD;
    Status status =
        switch (expected) {
          case "valid" -> Status.VALID;
          case "invalid" -> Status.INVALID;
          default ->
              throw new IllegalArgumentException(
                  "%s: expected 'valid' or 'invalid', not '%s'".formatted(location, expected));
        };
    try {
      return new Entry(name, model, Models.named(modelName), keys, status);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(location + ": " + e.getMessage(), e);
    }
  }
}
