package dev.labrys.simulator.os.file;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Encodes changes for the simulator's disk, which is all that outlives a process.
public final class Journal {
  private Journal() {}

  public static byte[] encode(List<Change> changes) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    changes.forEach(change -> write(change, out));
    return out.toByteArray();
  }

  private static void write(Change change, ByteArrayOutputStream out) {
    byte[] none = {};
    switch (change) {
      case Change.Link link ->
          write(
              link.isDirectory() ? 'D' : 'F',
              link,
              link.target(),
              (link.destination().isEmpty() ? link.name() : link.name() + "/" + link.destination())
                  .getBytes(StandardCharsets.UTF_8),
              out);
      case Change.Unlink unlink ->
          write('U', unlink, 0, unlink.name().getBytes(StandardCharsets.UTF_8), out);
      case Change.Rename rename ->
          write('M', rename, 0, encode(List.of(rename.from(), rename.to())), out);
      case Change.Write write -> write('W', write, write.position(), write.data(), out);
      case Change.Resize resize -> write('L', resize, resize.size(), none, out);
      case Change.Touch touch -> write('T', touch, touch.millis(), none, out);
      case Change.Replace replace -> write('R', replace, 0, none, out);
      case Change.Sync sync ->
          write(sync.isDataOnly() ? 's' : 'S', sync, sync.covered(), none, out);
    }
  }

  private static void write(
      char tag, Change change, long number, byte[] data, ByteArrayOutputStream out) {
    out.write(tag);
    out.writeBytes(
        ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
            .putInt(change.inode())
            .putLong(number)
            .putInt(data.length)
            .array());
    out.writeBytes(data);
  }

  public static List<Change> decode(byte[] journal) {
    List<Change> changes = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(journal); in.hasRemaining(); ) {
      changes.add(read(in));
    }

    return changes;
  }

  public static Change first(byte[] changes) {
    return read(ByteBuffer.wrap(changes));
  }

  private static Change read(ByteBuffer in) {
    byte tag = in.get();
    int inode = in.getInt();
    long number = in.getLong();
    byte[] data = new byte[in.getInt()];
    in.get(data);
    return switch (tag) {
      case 'D', 'F' -> {
        // A name has no slash.
        String[] parts = new String(data, StandardCharsets.UTF_8).split("/", 2);
        yield new Change.Link(
            inode, parts[0], (int) number, tag == 'D', parts.length == 1 ? "" : parts[1]);
      }
      case 'U' -> new Change.Unlink(inode, new String(data, StandardCharsets.UTF_8));
      case 'M' ->
          new Change.Rename(
              (Change.Unlink) decode(data).getFirst(), (Change.Link) decode(data).getLast());
      case 'W' -> new Change.Write(inode, number, data);
      case 'L' -> new Change.Resize(inode, number);
      case 'T' -> new Change.Touch(inode, number);
      case 'R' -> new Change.Replace(inode);
      case 'S' -> new Change.Sync(inode, (int) number, false);
      case 's' -> new Change.Sync(inode, (int) number, true);
      default -> throw new IllegalArgumentException("unknown tag " + tag);
    };
  }
}
