package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.net.Network;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The ioctls of netdevice(7), with which the JDK lists the two network interfaces of a machine.
final class NetworkInterfaceIoctls {
  static final int SIOCGIFCONF = 0x8912;
  private static final int SIOCGIFFLAGS = 0x8913;
  private static final int SIOCGIFNETMASK = 0x891b;
  private static final int SIOCGIFINDEX = 0x8933;
  private static final int IFF_UP_AND_RUNNING = 0x41;
  private static final int IFF_LOOPBACK = 0x8;
  private static final short AF_INET = 2;
  private static final int NAME_BYTES = 16;
  private static final int IFREQ_BYTES = 40;

  private NetworkInterfaceIoctls() {}

  static void list(Call call) throws SystemError {
    byte[] all = new byte[2 * IFREQ_BYTES];
    put(all, 0, "lo", new byte[] {127, 0, 0, 1});
    put(all, IFREQ_BYTES, "eth0", Network.address(call.machine.number()).getAddress());
    ByteBuffer request = call.get(call.word(2), 2 * Long.BYTES);
    long buffer = request.getLong(Long.BYTES);
    int capacity = request.getInt(0) / IFREQ_BYTES * IFREQ_BYTES;
    call.putInt(call.word(2), buffer == 0 ? all.length : call.putBytes(buffer, capacity, all));
  }

  static void describe(Call call) throws SystemError {
    long result = call.word(2) + NAME_BYTES;
    switch (call.integer(1)) {
      case SIOCGIFFLAGS ->
          call.putInt(result, IFF_UP_AND_RUNNING | (isLoopback(call) ? IFF_LOOPBACK : 0));
      case SIOCGIFINDEX -> call.putInt(result, isLoopback(call) ? 1 : 2);
      case SIOCGIFNETMASK -> call.put(result, address(new byte[] {-1, 0, 0, 0}));
      default -> throw new SystemError(Errno.ENOTTY);
    }
  }

  private static boolean isLoopback(Call call) throws SystemError {
    return call.string(call.word(2)).equals("lo");
  }

  private static void put(byte[] list, int offset, String name, byte[] ip) {
    ByteBuffer.wrap(list)
        .put(offset, name.getBytes(StandardCharsets.US_ASCII))
        .put(offset + NAME_BYTES, address(ip), 0, Long.BYTES);
  }

  private static ByteBuffer address(byte[] ip) {
    return Call.struct(Long.BYTES).putShort(AF_INET).put(Integer.BYTES, ip);
  }
}
