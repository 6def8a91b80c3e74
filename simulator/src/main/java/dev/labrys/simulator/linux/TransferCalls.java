package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.file.OpenFile;
import dev.labrys.simulator.os.net.Connection;
import dev.labrys.simulator.os.net.Pollable;
import dev.labrys.simulator.os.net.TcpSocket;
import dev.labrys.simulator.os.net.UdpSocket;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Reads and writes, and the calls that apply to any descriptor.
final class TransferCalls {
  private static final int MSG_PEEK = 2;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int MSG_WAITALL = 0x100;

  private static final int F_DUPFD = 0;
  private static final int F_GETFD = 1;
  private static final int F_SETFD = 2;
  private static final int F_GETFL = 3;
  private static final int F_SETFL = 4;
  private static final int F_SETPIPE_SZ = 1031;
  private static final int F_GETPIPE_SZ = 1032;
  private static final int F_DUPFD_CLOEXEC = 1030;

  private static final int FIONREAD = 0x541b;
  private static final int FIONBIO = 0x5421;
  private static final int FIONCLEX = 0x5450;
  private static final int FIOCLEX = 0x5451;

  private TransferCalls() {}

  static void register(CallTable table) {
    table.on("read", call -> read(call, Buffers.of(call), 0));
    table.on("readv", call -> read(call, Buffers.vector(call), 0));
    table.on("write", call -> write(call, Buffers.of(call), 0));
    table.on("writev", call -> write(call, Buffers.vector(call), 0));
    table.command(
        "close", call -> Errno.EBADF.failIf(!call.process.descriptors.close(call.integer(0))));
    table.on("dup", call -> call.process.descriptors.add(0, call.description(0), false));
    table.on("dup2", call -> duplicate(call, false));
    table.on("dup3", call -> duplicate(call, call.has(2, OpenFileDescription.O_CLOEXEC)));
    table.on("fcntl", TransferCalls::fcntl);
    table.command("ioctl", TransferCalls::ioctl);
  }

  /// @param flags the flags of `recv`
  static long read(Call call, Buffers buffers, int flags) throws IOException {
    OpenFileDescription source = call.description(0);
    boolean waits = source.isBlocking() && (flags & MSG_DONTWAIT) == 0;
    Errno.EBADF.failIf((source.flags & OpenFileDescription.O_WRONLY) != 0);
    if (source.target instanceof TcpSocket socket && socket.connected().available() > 0) {
      if (waits
          && (flags & MSG_WAITALL) != 0
          && socket.connected().available() < buffers.length()
          && socket.ready(Pollable.INPUT_ENDED) == 0) {
        return buffers.length() > Connection.WINDOW_BYTES / 2
            ? call.unsupported()
            : call.blockFor(source.receiveTimeoutNanos);
      }
      if ((flags & MSG_PEEK) != 0) {
        return buffers.scatter(socket.connected().peek(buffers.length()));
      }
    } else if (source.target instanceof UdpSocket && (flags & MSG_PEEK) != 0) {
      return call.unsupported();
    }
    call.process.lastRead = call.integer(0);
    if (source.target instanceof Pollable target
        && target.ready(Pollable.IN) == 0
        && buffers.length() > 0) {
      return waits ? call.blockFor(source.receiveTimeoutNanos) : -Errno.EAGAIN.number();
    }
    byte[] data = source.target.take(buffers.length());
    return data == null ? 0 : buffers.scatter(data);
  }

  /// @param flags the flags of `send`
  static long write(Call call, Buffers buffers, int flags) throws IOException {
    OpenFileDescription description = call.description(0);
    Descriptor target = description.target;
    boolean waits = description.isBlocking() && (flags & MSG_DONTWAIT) == 0;
    ByteBuffer data =
        ByteBuffer.wrap(buffers.gather(waits ? Integer.MAX_VALUE : target.writable()));
    return call.finish(_ -> {
      byte[] part = new byte[Math.min(data.remaining(), target.writable())];
      data.get(part);
      target.write(part);
      call.process.transferredBytes += part.length;
      if (data.hasRemaining()) {
        return call.blockFor(description.sendTimeoutNanos, data.position());
      }
      return data.limit() == 0 && buffers.length() > 0
          ? -Errno.EAGAIN.number()
          : afterWrite(call, target, data.limit());
    });
  }

  static long afterWrite(Call call, Descriptor target, long result) throws IOException {
    return target instanceof OpenFile file && file.isSynchronous()
        ? call.sync(file.inode, _ -> result)
        : result;
  }

  private static long duplicate(Call call, boolean closesOnExec) throws SystemError {
    Errno.EBADF.failIf(call.integer(1) < 0 || call.integer(1) >= DescriptorTable.LIMIT);
    return call.process.descriptors.set(call.integer(1), call.description(0), closesOnExec);
  }

  private static long fcntl(Call call) throws IOException {
    DescriptorTable table = call.process.descriptors;
    OpenFileDescription description = call.description(0);
    return switch (call.integer(1)) {
      case F_DUPFD, F_DUPFD_CLOEXEC ->
          table.add(call.integer(2), description, call.integer(1) == F_DUPFD_CLOEXEC);
      case F_GETFD -> table.closesOnExec.get(call.integer(0)) ? 1 : 0;
      case F_SETFD -> {
        table.closesOnExec.set(call.integer(0), call.has(2, 1));
        yield 0;
      }
      case F_GETFL -> description.flags;
      case F_SETFL -> {
        description.setFlags(call.integer(2));
        yield 0;
      }
      case F_SETPIPE_SZ, F_GETPIPE_SZ -> Connection.WINDOW_BYTES;
      default -> FileCalls.recordLock(call);
    };
  }

  private static void ioctl(Call call) throws IOException {
    OpenFileDescription description = call.description(0);
    switch (call.integer(1)) {
      case FIONREAD ->
          call.putInt(
              call.word(2), description.as(TcpSocket.class, Errno.ENOTTY).connected().available());
      case FIONBIO -> description.setBlocking(call.get(call.word(2), Integer.BYTES).getInt() == 0);
      case FIOCLEX, FIONCLEX ->
          call.process.descriptors.closesOnExec.set(call.integer(0), call.integer(1) == FIOCLEX);
      case NetworkInterfaceIoctls.SIOCGIFCONF -> NetworkInterfaceIoctls.list(call);
      default -> NetworkInterfaceIoctls.describe(call);
    }
  }
}
