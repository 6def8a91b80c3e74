package dev.labrys.simulator.linux;

import dev.labrys.simulator.os.Descriptor;
import dev.labrys.simulator.os.Errno;
import dev.labrys.simulator.os.SystemError;
import dev.labrys.simulator.os.net.Endpoint;
import dev.labrys.simulator.os.net.Network;
import dev.labrys.simulator.os.net.Pollable;
import dev.labrys.simulator.os.net.TcpSocket;
import dev.labrys.simulator.os.net.UdpSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// IPv4 sockets. Unix domain sockets and pipes are connections on loopback.
final class SocketCalls {
  private static final short AF_UNIX = 1;
  private static final short AF_INET = 2;
  private static final short AF_NETLINK = 16;
  private static final int SOCK_STREAM = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int TYPE_MASK = 15;
  private static final int IPPROTO_MPTCP = 262;
  private static final int SHUT_RD = 0;
  private static final int SHUT_WR = 1;

  private static final Endpoint.Option SO_TYPE = new Endpoint.Option(1, 3);
  private static final Endpoint.Option SO_ERROR = new Endpoint.Option(1, 4);
  private static final Endpoint.Option SO_PEERCRED = new Endpoint.Option(1, 17);
  private static final Endpoint.Option SO_RCVTIMEO = new Endpoint.Option(1, 20);
  private static final Endpoint.Option SO_SNDTIMEO = new Endpoint.Option(1, 21);

  // The layout of msghdr.
  private static final int NAME_LENGTH = 8;
  private static final int VECTOR = 16;
  private static final int VECTOR_LENGTH = 24;
  private static final int CONTROL_LENGTH = 40;
  private static final int MESSAGE_BYTES = 56;

  /// The port of the first name of a Unix domain socket. It is above the ephemeral ones.
  private static final int FIRST_NAMED_PORT = 61_000;

  private SocketCalls() {}

  static void register(CallTable table) {
    table.on("socket", SocketCalls::socket);
    table.on("pipe", call -> pair(call, call.word(0), 0));
    table.on("pipe2", call -> pair(call, call.word(0), call.integer(1)));
    table.on("socketpair", call -> pair(call, call.word(3), call.integer(1)));
    table.command("bind", SocketCalls::bind);
    table.command("listen", call -> stream(call).listen());
    table.on("accept", call -> accept(call, 0));
    table.on("accept4", call -> accept(call, call.integer(3)));
    table.on("connect", SocketCalls::connect);
    table.command("shutdown", SocketCalls::shutDown);
    table.on(
        "getsockname",
        call ->
            putAddress(
                call, isNetlink(call) ? null : endpoint(call).local(), call.word(1), call.word(2)));
    table.on("getpeername", SocketCalls::peerName);
    table.command("setsockopt", SocketCalls::setOption);
    table.on("getsockopt", SocketCalls::getOption);
    table.on(
        "sendto",
        call -> send(call, Buffers.of(call), call.integer(3), call.word(4), call.integer(5)));
    table.on(
        "recvfrom",
        call -> receive(call, Buffers.of(call), call.integer(3), call.word(4), call.word(5)));
    table.on("sendmsg", SocketCalls::sendMessage);
    table.on("recvmsg", SocketCalls::receiveMessage);
  }

  private static Endpoint endpoint(Call call) throws SystemError {
    return call.description(0).as(Endpoint.class, Errno.ENOTSOCK);
  }

  private static TcpSocket stream(Call call) throws SystemError {
    return call.description(0).as(TcpSocket.class, Errno.EOPNOTSUPP);
  }

  private static boolean isNetlink(Call call) throws SystemError {
    return call.description(0).target instanceof Device.Netlink;
  }

  private static long socket(Call call) throws SystemError {
    Errno.EPROTONOSUPPORT.failIf(call.integer(2) == IPPROTO_MPTCP);
    Network network = call.machine.network;
    Descriptor socket =
        switch (call.integer(0)) {
          case AF_NETLINK -> new Device.Netlink();
          case AF_UNIX, AF_INET ->
              (call.integer(1) & TYPE_MASK) == SOCK_DGRAM
                  ? new UdpSocket(network)
                  : new TcpSocket(network);
          default -> throw new SystemError(Errno.EAFNOSUPPORT);
        };
    return open(call, socket, call.integer(1), call.integer(0) == AF_UNIX);
  }

  private static int open(Call call, Descriptor socket, int flags, boolean isUnix)
      throws SystemError {
    int fd =
        call.process.descriptors.open(socket, (flags & ~TYPE_MASK) | OpenFileDescription.O_RDWR);
    call.process.descriptors.get(fd).isUnixSocket = isUnix;
    return fd;
  }

  private static long pair(Call call, long address, int flags) throws IOException {
    ByteBuffer fds = Call.struct(2 * Integer.BYTES);
    Network network = call.machine.network;
    for (Endpoint end :
        (flags & TYPE_MASK) == SOCK_DGRAM ? network.datagramPair() : network.pair()) {
      fds.putInt(open(call, end, flags, true));
    }
    return call.put(address, fds);
  }

  private static void bind(Call call) throws IOException {
    if (isNetlink(call)) {
      return;
    }
    InetSocketAddress address = address(call, call.word(1), call.integer(2));
    if (call.description(0).isUnixSocket && !name(call, address).startsWith("\0")) {
      Path file = PathCalls.writable(call, call.process.directory.resolve(name(call, address)));
      Errno.EADDRINUSE.failIf(call.machine.volume.find(file).isPresent());
      call.machine.volume.create(file, false);
    }
    endpoint(call).bind(address.getAddress(), address.getPort());
  }

  private static long accept(Call call, int flags) throws IOException {
    Errno.EINVAL.failIf(!stream(call).isListening() || stream(call).isClosed());
    TcpSocket socket = stream(call).accept();
    if (socket == null) {
      return call.description(0).isBlocking()
          ? call.blockFor(call.description(0).receiveTimeoutNanos)
          : -Errno.EAGAIN.number();
    }
    putAddress(call, socket.remote(), call.word(1), call.word(2));
    return open(call, socket, flags, call.description(0).isUnixSocket);
  }

  private static long connect(Call call) throws IOException {
    Endpoint socket = endpoint(call);
    if (socket instanceof UdpSocket || socket.remote() == null) {
      InetSocketAddress address = address(call, call.word(1), call.integer(2));
      socket.connect(address.getAddress(), address.getPort());
    }
    if (socket.ready(Pollable.OUT) == 0) {
      return call.description(0).isBlocking() ? Call.BLOCKED : -Errno.EINPROGRESS.number();
    }
    return -pendingError(socket);
  }

  private static int pendingError(Endpoint socket) throws IOException {
    if (socket.ready(0) == 0) {
      return 0;
    }
    return (socket instanceof TcpSocket stream && stream.connected().isEstablished()
            ? Errno.ECONNRESET
            : Errno.ECONNREFUSED)
        .number();
  }

  private static void shutDown(Call call) throws IOException {
    TcpSocket socket = call.description(0).as(TcpSocket.class, Errno.ENOTCONN);
    if (socket.isListening()) {
      socket.close();
      return;
    }
    if (call.integer(1) != SHUT_WR) {
      socket.connected().endInput();
    }
    if (call.integer(1) != SHUT_RD) {
      socket.connected().endOutput();
    }
  }

  private static long peerName(Call call) throws IOException {
    Endpoint socket = endpoint(call);
    Errno.ENOTCONN.failIf(
        socket.remote() == null
            || (socket instanceof TcpSocket stream && !stream.connected().isEstablished()));
    return putAddress(call, socket.remote(), call.word(1), call.word(2));
  }

  private static void setOption(Call call) throws SystemError {
    Endpoint.Option option = new Endpoint.Option(call.integer(1), call.integer(2));
    ByteBuffer value = call.get(call.word(3), call.integer(4));
    if (option.equals(SO_RCVTIMEO)) {
      call.description(0).receiveTimeoutNanos = call.nanos(call.word(3), 1000);
    } else if (option.equals(SO_SNDTIMEO)) {
      call.description(0).sendTimeoutNanos = call.nanos(call.word(3), 1000);
    } else if (option.equals(Endpoint.LINGER) && value.limit() == 2 * Integer.BYTES) {
      endpoint(call).options.put(option, value.getInt() == 0 ? -1 : value.getInt());
    } else if (value.limit() == Integer.BYTES && !isNetlink(call)) {
      endpoint(call).options.put(option, value.getInt());
    }
  }

  private static long getOption(Call call) throws IOException {
    Endpoint.Option option = new Endpoint.Option(call.integer(1), call.integer(2));
    Endpoint socket = endpoint(call);
    ByteBuffer value = Call.struct(3 * Integer.BYTES);
    if (option.equals(SO_PEERCRED)) {
      value.putInt(call.process.pid).putInt(ProcessCalls.USER).putInt(ProcessCalls.USER);
    } else if (option.equals(SO_TYPE)) {
      value.putInt(socket instanceof UdpSocket ? SOCK_DGRAM : SOCK_STREAM);
    } else {
      value.putInt(
          option.equals(SO_ERROR) ? pendingError(socket) : socket.options.getOrDefault(option, 0));
    }
    return putWithLength(call, value.flip(), call.word(3), call.word(4));
  }

  private static long send(Call call, Buffers buffers, int flags, long to, int toLength)
      throws IOException {
    if (to == 0 || !(call.description(0).target instanceof UdpSocket socket)) {
      return TransferCalls.write(call, buffers, flags);
    }
    if (socket.local().getPort() == 0) {
      socket.bind(socket.local().getAddress(), 0);
    }
    socket.send(address(call, to, toLength), buffers.gather(buffers.length()));
    return buffers.length();
  }

  private static long receive(Call call, Buffers buffers, int flags, long from, long fromLength)
      throws IOException {
    InetSocketAddress sender =
        call.description(0).target instanceof UdpSocket socket
            ? socket.nextSender().orElse(null)
            : null;
    long result = TransferCalls.read(call, buffers, flags);
    if (result >= 0) {
      putAddress(call, sender, from, fromLength);
    }
    return result;
  }

  private static long sendMessage(Call call) throws IOException {
    ByteBuffer message = call.get(call.word(1), MESSAGE_BYTES);
    if (message.getLong(CONTROL_LENGTH) != 0 && call.description(0).isUnixSocket) {
      call.machine.unsupported("a socket to pass descriptors");
    }
    return send(
        call,
        buffers(call, message),
        call.integer(2),
        message.getLong(),
        message.getInt(NAME_LENGTH));
  }

  private static long receiveMessage(Call call) throws IOException {
    ByteBuffer message = call.get(call.word(1), MESSAGE_BYTES);
    call.putLongs(call.word(1) + CONTROL_LENGTH, 0, 0);
    return receive(
        call,
        buffers(call, message),
        call.integer(2),
        message.getLong(),
        call.word(1) + NAME_LENGTH);
  }

  private static Buffers buffers(Call call, ByteBuffer message) throws SystemError {
    return Buffers.vector(call, message.getLong(VECTOR), message.getLong(VECTOR_LENGTH));
  }

  private static InetSocketAddress address(Call call, long pointer, int length) throws IOException {
    Errno.EINVAL.failIf(length < (call.description(0).isUnixSocket ? Short.BYTES : Long.BYTES));
    ByteBuffer in = call.get(pointer, length).position(Short.BYTES).order(ByteOrder.BIG_ENDIAN);
    if (!call.description(0).isUnixSocket) {
      return new InetSocketAddress(
          InetAddress.getByAddress(call.guest.read(pointer + Integer.BYTES, Integer.BYTES)),
          in.getChar());
    }
    List<String> names = call.machine.socketNames;
    // A path ends at a zero byte, and an abstract name begins with one. Without any, Linux chooses.
    String name =
        in.hasRemaining()
            ? StandardCharsets.UTF_8.decode(in).toString().replaceFirst("(?s)(?<=.)\0.*", "")
            : "\0" + names.size();
    if (!names.contains(name)) {
      names.add(name);
    }
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), FIRST_NAMED_PORT + names.indexOf(name));
  }

  private static String name(Call call, InetSocketAddress address) {
    return address.getPort() < FIRST_NAMED_PORT
        ? ""
        : call.machine.socketNames.get(address.getPort() - FIRST_NAMED_PORT);
  }

  private static long putAddress(
      Call call, @Nullable InetSocketAddress address, long to, long lengthAt) throws SystemError {
    ByteBuffer out = Call.struct(512);
    if (isNetlink(call)) {
      out.putInt(AF_NETLINK).putLong(0);
    } else if (address != null && call.description(0).isUnixSocket) {
      out.putShort(AF_UNIX).put(name(call, address).getBytes(StandardCharsets.UTF_8));
    } else if (address != null) {
      out.putShort(AF_INET)
          .putChar(Character.reverseBytes((char) address.getPort()))
          .put(address.getAddress().getAddress())
          .putLong(0);
    }
    return to == 0 ? 0 : putWithLength(call, out.flip(), to, lengthAt);
  }

  private static long putWithLength(Call call, ByteBuffer value, long to, long lengthAt)
      throws SystemError {
    call.put(
        to,
        value.slice(0, Math.clamp(call.get(lengthAt, Integer.BYTES).getInt(), 0, value.limit())));
    return call.putInt(lengthAt, value.limit());
  }
}
