package dev.labrys.simulator.os.net;

import dev.labrys.simulator.os.Errno;
import java.io.IOException;
import java.nio.ByteBuffer;

/// The counter of an `eventfd` or a `timerfd`.
public final class EventCounter extends Pollable {
  private long count;

  public EventCounter() {}

  public void add(long events) {
    count += events;
    changed();
  }

  public void clear() {
    count = 0;
  }

  @Override
  public byte[] take(int limit) {
    byte[] data =
        count == 0
            ? new byte[0]
            : ByteBuffer.allocate(Long.BYTES).putLong(Long.reverseBytes(count)).array();
    clear();
    return data;
  }

  @Override
  public void write(byte[] data) throws IOException {
    Errno.EINVAL.failIf(data.length < Long.BYTES);
    add(Long.reverseBytes(ByteBuffer.wrap(data).getLong()));
  }

  @Override
  int readiness() {
    return count == 0 ? OUT : IN | OUT;
  }
}
