package dev.labrys.cluster.machine;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.labrys.cluster.Bridge;
import dev.labrys.cluster.host.TryAll;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/// A packet(7) socket that receives a copy of every IPv4 frame on a bridge, and can send it again.
/// Only the thread that has opened it may use it.
final class BridgeTap implements Closeable {
  private static final int AF_PACKET = 17;
  private static final int SOCK_RAW = 3;
  private static final short ETH_P_IP = 0x0800;
  private static final int SOL_SOCKET = 1;
  private static final int SO_SNDBUFFORCE = 32;
  private static final int SO_RCVBUFFORCE = 33;
  private static final int SOL_PACKET = 263;
  private static final int PACKET_ADD_MEMBERSHIP = 1;
  private static final short PACKET_MR_PROMISC = 1;
  private static final int PACKET_VNET_HDR = 15;
  private static final short POLLIN = 1;
  private static final int MSG_DONTWAIT = 0x40;

  private static final int BUFFER_BYTES = 16 << 20;
  private static final int MAX_FRAME_BYTES = 1 << 17;

  /// The offset of the source and destination: in the IP header, after those of virtio and
  /// Ethernet.
  private static final int ADDRESSES = 10 + 14 + 12;

  private static final CFunction SETNS = CFunction.of("setns", JAVA_INT, JAVA_INT, JAVA_INT);
  private static final CFunction SOCKET =
      CFunction.of("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
  private static final CFunction INDEX = CFunction.of("if_nametoindex", JAVA_INT, ADDRESS);
  private static final CFunction SETSOCKOPT =
      CFunction.of("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
  private static final CFunction BIND = CFunction.of("bind", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
  private static final CFunction POLL =
      CFunction.of("poll", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
  private static final CFunction RECV =
      CFunction.of("recv", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
  private static final CFunction SEND =
      CFunction.of("send", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);

  private final NativeDescriptor socket;
  private final Arena arena = Arena.ofConfined();
  private final MemorySegment buffer = arena.allocate(MAX_FRAME_BYTES);
  private final MemorySegment pollFd = arena.allocate(JAVA_INT, 2);

  private BridgeTap(NativeDescriptor socket) {
    this.socket = socket;
    pollFd.set(JAVA_INT, 0, socket.descriptor());
    pollFd.set(JAVA_SHORT, 4, POLLIN);
  }

  /// Links the system calls, which takes seconds on a busy machine and would delay the first fault.
  static void prepare() {
    long _ = POLL.attempt(MemorySegment.NULL, 0L, 0);
  }

  /// Opens a socket, and leaves the calling thread in the network namespace of the bridge.
  static BridgeTap open(Bridge bridge) throws IOException {
    if (bridge.namespace().isPresent()) {
      try (NativeDescriptor namespace = NativeDescriptor.read(bridge.namespace().get())) {
        SETNS.call("enter the namespace of the bridge", namespace.descriptor(), 0);
      }
    }
    BridgeTap opened =
        new BridgeTap(
            new NativeDescriptor(
                (int) SOCKET.call("open a packet socket", AF_PACKET, SOCK_RAW, 0)));
    try {
      opened.bind(bridge.name());
      return opened;
    } catch (IOException e) {
      TryAll.closeAfter(e, opened);
      throw e;
    }
  }

  private void bind(String bridge) throws IOException {
    int index = (int) INDEX.attempt(arena.allocateFrom(bridge));
    if (index == 0) {
      throw new IOException("there is no bridge " + bridge);
    }
    // Virtual devices omit checksums and segmentation. The virtio header preserves that state.
    set(SOL_PACKET, PACKET_VNET_HDR, arena.allocateFrom(JAVA_INT, 1));
    set(SOL_SOCKET, SO_RCVBUFFORCE, arena.allocateFrom(JAVA_INT, BUFFER_BYTES));
    set(SOL_SOCKET, SO_SNDBUFFORCE, arena.allocateFrom(JAVA_INT, BUFFER_BYTES));

    MemorySegment packetMreq = arena.allocate(JAVA_INT, 4);
    packetMreq.set(JAVA_INT, 0, index);
    packetMreq.set(JAVA_SHORT, 4, PACKET_MR_PROMISC);
    set(SOL_PACKET, PACKET_ADD_MEMBERSHIP, packetMreq);

    MemorySegment sockaddrLl = arena.allocate(JAVA_INT, 5);
    sockaddrLl.set(JAVA_SHORT, 0, (short) AF_PACKET);
    sockaddrLl.set(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), 2, ETH_P_IP);
    sockaddrLl.set(JAVA_INT, 4, index);
    BIND.call("bind to " + bridge, socket.descriptor(), sockaddrLl, (int) sockaddrLl.byteSize());
  }

  private void set(int level, int option, MemorySegment value) throws IOException {
    SETSOCKOPT.call(
        "configure a packet socket",
        socket.descriptor(),
        level,
        option,
        value,
        (int) value.byteSize());
  }

  /// Returns the next frame, unless none arrives in time.
  Optional<byte[]> receive(int timeoutMillis) {
    if (POLL.attempt(pollFd, 1L, timeoutMillis) <= 0) {
      return Optional.empty();
    }
    long length = RECV.attempt(socket.descriptor(), buffer, buffer.byteSize(), MSG_DONTWAIT);
    return length < ADDRESSES + 8
        ? Optional.empty()
        : Optional.of(buffer.asSlice(0, length).toArray(JAVA_BYTE));
  }

  static AddressPair addresses(byte[] frame) throws IOException {
    return new AddressPair(address(frame, ADDRESSES), address(frame, ADDRESSES + 4));
  }

  private static String address(byte[] frame, int offset) throws IOException {
    return InetAddress.getByAddress(Arrays.copyOfRange(frame, offset, offset + 4)).getHostAddress();
  }

  /// Sends a frame that was received. As in any network, it is lost if there is no room for it.
  void send(byte[] frame) {
    buffer.copyFrom(MemorySegment.ofArray(frame));
    long _ = SEND.attempt(socket.descriptor(), buffer, (long) frame.length, MSG_DONTWAIT);
  }

  @Override
  public void close() throws IOException {
    arena.close();
    socket.close();
  }
}
