package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.net.EventCounter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The writes of Linux's asynchronous I/O.
final class AsyncIoCalls {
  private static final int IOCB_BYTES = 64;
  private static final int IOCB_CMD_PWRITE = 1;
  private static final int IOCB_CMD_PWRITEV = 8;
  private static final int IOCB_FLAG_RESFD = 1;
  private static final int RWF_DSYNC_OR_SYNC = 6;

  private AsyncIoCalls() {}

  static void register(CallTable table) {
    table.on(
        "io_setup",
        call -> {
          call.process.aioEvents.add(new ArrayDeque<>());
          return call.putLongs(call.word(1), call.process.aioEvents.size());
        });
    table.on(
        "io_submit",
        call -> {
          for (ByteBuffer requests = call.get(call.word(2), call.word(1) * Long.BYTES);
              requests.hasRemaining(); ) {
            submit(call, requests.getLong());
          }
          return call.word(1);
        });
    table.on(
        "io_getevents",
        call ->
            call.poll(call.word(1) == 0 ? 0 : call.nanos(call.word(4), 1), AsyncIoCalls::collect));
    table.ignore("io_destroy");
  }

  private static Deque<long[]> events(Call call) throws SystemError {
    Errno.EINVAL.failIf(call.word(0) < 1 || call.word(0) > call.process.aioEvents.size());
    return call.process.aioEvents.get(call.integer(0) - 1);
  }

  private static void submit(Call call, long address) throws IOException {
    Deque<long[]> events = events(call);
    ByteBuffer request = call.get(address, IOCB_BYTES);
    long data = request.getLong();
    long writeFlags = request.getLong() >> Integer.SIZE;
    int operation = (short) request.getInt();
    OpenFile file = call.process.descriptors.get(request.getInt()).as(OpenFile.class, Errno.EINVAL);
    Buffers buffers =
        switch (operation) {
          case IOCB_CMD_PWRITE -> Buffers.single(call, request.getLong(), request.getLong());
          case IOCB_CMD_PWRITEV -> Buffers.vector(call, request.getLong(), request.getLong());
          default -> throw call.machine.gap("uses io_submit for more than writes");
        };
    file.writeAt(request.getLong(), buffers.gather(buffers.length()));
    request.position(IOCB_BYTES - 2 * Integer.BYTES);
    EventCounter counter =
        (request.getInt() & IOCB_FLAG_RESFD) == 0
            ? new EventCounter()
            : call.process.descriptors.get(request.getInt()).as(EventCounter.class, Errno.EINVAL);
    Consumer<Boolean> complete =
        hasSucceeded -> {
          events.add(
              new long[] {data, address, hasSucceeded ? buffers.length() : -Errno.EIO.number(), 0});
          counter.add(1);
        };
    if (file.isSynchronous() || (writeFlags & RWF_DSYNC_OR_SYNC) != 0) {
      call.machine.volume.sync(file.inode, false, complete);
    } else {
      complete.accept(true);
    }
  }

  private static long collect(Call call) throws SystemError {
    Deque<long[]> events = events(call);
    long count = events.size() < call.word(1) ? 0 : Math.min(events.size(), call.word(2));
    call.putLongs(
        call.word(3),
        Stream.generate(events::remove).limit(count).flatMapToLong(Arrays::stream).toArray());
    return count;
  }
}
