package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Resource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Measures the resources of a node. It omits what this user may not read, and what has just
/// vanished.
final class ResourceMeter {
  private static final int MAX_FILES = 20_000;

  @FunctionalInterface
  private interface Reading {
    long of(Path path) throws IOException;
  }

  private ResourceMeter() {}

  static Optional<Entry.ResourcesUsed> measure(
      NodeId node, List<ProcessHandle> processes, Optional<Path> data) {
    if (processes.isEmpty()) {
      // Its disk may be unmounted.
      return Optional.empty();
    }
    List<Path> folders =
        processes.stream().map(process -> Path.of("/proc", Long.toString(process.pid()))).toList();
    SortedMap<Resource, Long> amounts = new TreeMap<>();
    sum(folders, ResourceMeter::residentBytes).ifPresent(sum -> amounts.put(Resource.MEMORY, sum));
    sum(folders, folder -> FileTrees.names(folder.resolve("fd")).size())
        .ifPresent(sum -> amounts.put(Resource.DESCRIPTORS, sum));
    data.flatMap(folder -> sum(List.of(folder), ResourceMeter::fileBytes))
        .ifPresent(sum -> amounts.put(Resource.DISK, sum));
    return Optional.of(new Entry.ResourcesUsed(node.name(), processes.getFirst().pid(), amounts));
  }

  private static Optional<Long> sum(List<Path> paths, Reading reading) {
    try {
      long sum = 0;
      for (Path path : paths) {
        sum += reading.of(path);
      }
      return Optional.of(sum);
    } catch (IOException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  private static long residentBytes(Path process) throws IOException {
    return Files.readAllLines(process.resolve("status"), StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
        .sum();
  }

  private static long fileBytes(Path folder) throws IOException {
    try (Stream<Path> files =
        Files.find(folder, Integer.MAX_VALUE, (_, attributes) -> attributes.isRegularFile())) {
      LongSummaryStatistics sizes =
          files.limit(MAX_FILES).mapToLong(file -> file.toFile().length()).summaryStatistics();
      if (sizes.getCount() == MAX_FILES) {
        throw new IOException(folder + " has too many files to measure");
      }
      return sizes.getSum();
    }
  }
}
