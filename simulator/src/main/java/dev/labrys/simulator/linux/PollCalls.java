package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.net.Epoll;
import dev.labrys.simulator.os.net.EventCounter;
import dev.labrys.simulator.os.net.Pollable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// `epoll`, `poll` and `select`, and the descriptors that exist to be polled.
final class PollCalls {
  private static final int EPOLL_CTL_ADD = 1;
  private static final int EPOLL_CTL_DEL = 2;
  private static final int EPOLL_EVENT_BYTES = 12;
  private static final int POLLFD_BYTES = 8;
  private static final int POLLNVAL = 0x20;
  private static final int EFD_SEMAPHORE = 1;
  private static final int TFD_TIMER_ABSTIME = 1;
  private static final long MILLI = 1_000_000;

  private PollCalls() {}

  static void register(CallTable table) {
    table.on("epoll_create", call -> call.open(new Epoll(), 0));
    table.on("epoll_create1", call -> call.open(new Epoll(), call.integer(0)));
    table.command("epoll_ctl", PollCalls::control);
    table.on("epoll_wait epoll_pwait", PollCalls::await);
    table.on("poll", call -> poll(call, call.integer(2) * MILLI));
    table.on("ppoll", call -> poll(call, call.nanos(call.word(2), 1)));
    table.on("select", call -> select(call, call.nanos(call.word(4), 1000)));
    table.on("pselect6", call -> select(call, call.nanos(call.word(4), 1)));
    table.on(
        "eventfd2",
        call -> call.has(1, EFD_SEMAPHORE) ? call.unsupported() : counter(call, call.integer(0)));
    table.on("timerfd_create", call -> counter(call, 0));
    table.command("timerfd_settime", PollCalls::setTimer);
  }

  private static void control(Call call) throws SystemError {
    Epoll epoll = call.description(0).as(Epoll.class, Errno.EINVAL);
    Pollable target = call.description(2).as(Pollable.class, Errno.EPERM);
    Optional<Epoll.Interest> old = epoll.find(call.integer(2), target);
    (old.isPresent() ? Errno.EEXIST : Errno.ENOENT)
        .failIf(old.isPresent() == (call.integer(1) == EPOLL_CTL_ADD));
    old.ifPresent(epoll::remove);
    if (call.integer(1) != EPOLL_CTL_DEL) {
      ByteBuffer event = call.get(call.word(3), EPOLL_EVENT_BYTES);
      epoll.add(new Epoll.Interest(call.integer(2), target, event.getInt(), event.getLong()));
    }
  }

  private static long await(Call call) throws IOException {
    Epoll epoll = call.description(0).as(Epoll.class, Errno.EINVAL);
    Errno.EINVAL.failIf(call.integer(2) <= 0);
    call.process.lastEpoll = call.integer(0);
    return call.poll(
        call.integer(3) * MILLI, _ -> epoll.ready(Pollable.IN) == 0 ? 0 : collect(call, epoll));
  }

  private static long collect(Call call, Epoll epoll) throws SystemError {
    List<Epoll.Interest> ready = new ArrayList<>(epoll.interests());
    ready.removeIf(interest -> interest.ready() == 0);
    Collections.shuffle(ready, call.machine.random);
    int count = Math.min(ready.size(), call.integer(2));
    ByteBuffer out = Call.struct(count * EPOLL_EVENT_BYTES);
    ready
        .subList(0, count)
        .forEach(interest -> out.putInt(interest.report()).putLong(interest.data()));
    call.put(call.word(1), out);
    return count;
  }

  private static int ready(Call call, int fd, int events) {
    return call.process
        .descriptors
        .find(fd)
        .map(each ->
            each.target instanceof Pollable target
                ? target.ready(events)
                : events & (Pollable.IN | Pollable.OUT))
        .orElse(fd < 0 ? 0 : POLLNVAL);
  }

  private static long poll(Call call, long timeoutNanos) throws IOException {
    ByteBuffer entries = call.get(call.word(0), (long) call.integer(1) * POLLFD_BYTES);
    return call.poll(
        timeoutNanos,
        _ -> {
          int count = 0;
          boolean hasChanged = false;
          for (entries.rewind(); entries.hasRemaining(); ) {
            short events = (short) ready(call, entries.getInt(), entries.getShort());
            hasChanged |= events != entries.getShort(entries.position());
            entries.putShort(events);
            count += events == 0 ? 0 : 1;
          }
          if (hasChanged) {
            call.put(call.word(0), entries);
          }
          return count;
        });
  }

  private static long select(Call call, long timeoutNanos) throws IOException {
    int bytes = Math.ceilDiv(Math.clamp(call.integer(0), 0, DescriptorTable.LIMIT), Byte.SIZE);
    List<BitSet> sets = new ArrayList<>();
    for (int index = 1; index <= 3; index++) {
      sets.add(
          call.word(index) == 0 ? new BitSet() : BitSet.valueOf(call.get(call.word(index), bytes)));
      // The stub ends the call at its timeout, and must leave empty sets.
      call.put(call.word(index), Call.struct(bytes));
    }
    return call.poll(
        timeoutNanos,
        _ ->
            select(call, sets.get(0), Pollable.IN, call.word(1))
                + select(call, sets.get(1), Pollable.OUT, call.word(2)));
  }

  private static long select(Call call, BitSet wanted, int event, long address) throws SystemError {
    BitSet ready = new BitSet();
    wanted.stream().filter(fd -> ready(call, fd, event) != 0).forEach(ready::set);
    call.put(address, ByteBuffer.wrap(ready.toByteArray()));
    return ready.cardinality();
  }

  private static long counter(Call call, int initial) throws SystemError {
    EventCounter counter = new EventCounter();
    counter.add(initial);
    return call.open(counter, OpenFileDescription.O_RDWR | call.integer(1));
  }

  private static void setTimer(Call call) throws SystemError {
    OpenFileDescription timer = call.description(0);
    Clock clock = call.machine.clock();
    timer.as(EventCounter.class, Errno.EINVAL).clear();
    clock.cancel(timer.alarm);
    ByteBuffer value = call.get(call.word(2) + 2 * Long.BYTES, 2 * Long.BYTES);
    long nanos = Math.min(value.getLong(), 1L << 32) * 1000 * MILLI + value.getLong();
    // The two clocks are decades apart.
    long now = nanos > Clock.EPOCH_NANOS / 2 ? clock.wallNanos() : clock.nowNanos();
    if (nanos > 0) {
      arm(
          clock,
          timer,
          call.has(1, TFD_TIMER_ABSTIME) ? nanos - now : nanos,
          call.nanos(call.word(2), 1));
    }
  }

  private static void arm(
      Clock clock, OpenFileDescription timer, long delayNanos, long periodNanos) {
    timer.alarm =
        clock.after(
            Math.max(0, delayNanos),
            () -> {
              ((EventCounter) timer.target).add(1);
              if (periodNanos > 0) {
                arm(clock, timer, periodNanos, periodNanos);
              }
            });
  }
}
