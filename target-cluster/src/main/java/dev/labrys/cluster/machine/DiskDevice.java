package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.Mount;
import dev.labrys.cluster.host.RunTag;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A loop device that holds the disk of a node.
///
/// It is identified by the name of its image, which contains the run tag and is unique. The kernel
/// reports that name even if the image was moved or deleted.
///
/// @param number the device number such as `7:0`
/// @param image the backing file, which may have been deleted
/// @param run the run to which the disk belongs
record DiskDevice(String number, Path image, RunTag run) {
  private static final Path DEVICES = Path.of("/sys/dev/block");
  private static final Pattern IMAGE =
      Pattern.compile("(?<path>/.*\\.(?<run>\\w+)\\.labrys-disk)(?: \\(deleted\\))?");

  /// Returns the path for the image of a node's disk.
  ///
  /// @param folder the run folder
  static Path image(Path folder, NodeId node, RunTag run) {
    return folder.resolve("%s.%s.labrys-disk".formatted(node, run));
  }

  /// Returns all loop devices that hold node disks.
  static List<DiskDevice> all() throws IOException {
    return Files.isDirectory(DEVICES)
        ? FileTrees.names(DEVICES).stream().flatMap(number -> readDevice(number).stream()).toList()
        : List.of();
  }

  private static Optional<DiskDevice> readDevice(String number) {
    try {
      Path file = DEVICES.resolve(number).resolve("loop/backing_file");
      Matcher image = IMAGE.matcher(Files.readString(file, StandardCharsets.UTF_8).stripTrailing());
      return image.matches()
          ? RunTag.parse(image.group("run"))
              .map(run -> new DiskDevice(number, Path.of(image.group("path")), run))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /// Returns the device that holds `image`, if it is attached. It may be mounted only in another
  /// mount namespace, such as a container's.
  static Optional<DiskDevice> of(Path image) throws IOException {
    return all().stream().filter(device -> device.holds(image)).findAny();
  }

  /// Returns the device that contains an open file, if it is a node's disk.
  static Optional<DiskDevice> under(OpenFile file) throws IOException {
    long device = (long) Files.getAttribute(file.path(), "unix:dev");
    // The inverse of makedev(3) on Linux.
    long major = ((device >>> 8) & 0xfff) | ((device >>> 32) & 0xfffff000L);
    long minor = (device & 0xff) | ((device >>> 12) & 0xffffff00L);
    return readDevice("%d:%d".formatted(major, minor));
  }

  boolean holds(Path file) {
    return image.getFileName().equals(file.getFileName());
  }

  /// Returns the mount points of the device that are visible to this process.
  List<Path> folders() throws IOException {
    return Mount.all().stream()
        .filter(mount -> mount.device().equals(number))
        .map(Mount::point)
        .toList();
  }

  /// Returns the device file, for mounting.
  Path file() throws IOException {
    return Path.of("/dev").resolve(DEVICES.resolve(number).toRealPath().getFileName());
  }
}
