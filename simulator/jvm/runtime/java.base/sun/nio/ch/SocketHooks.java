package sun.nio.ch;

import dev.labrys.simulator.os.net.Connection;
import dev.labrys.simulator.os.net.Endpoint;
import dev.labrys.simulator.os.net.Epoll;
import dev.labrys.simulator.os.net.EventCounter;
import dev.labrys.simulator.os.net.Pollable;
import dev.labrys.simulator.os.net.TcpSocket;
import dev.labrys.simulator.os.net.UdpSocket;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.SocketOption;
import java.util.List;
import jdk.internal.sim.Blocking;
import jdk.internal.sim.Calls;
import jdk.internal.sim.Hook;
import jdk.internal.sim.Machine;
import jdk.internal.sim.Memory;
import jdk.internal.sim.Task;

/// The system calls below the JDK's sockets, channels and selectors.
public final class SocketHooks {
  private static final String NET = "sun.nio.ch.Net";
  private static final String DATAGRAMS = "sun.nio.ch.DatagramChannelImpl";
  private static final String EPOLL = "sun.nio.ch.EPoll";
  private static final String EVENT_FD = "sun.nio.ch.EventFD";
  private static final String IO = "sun.nio.ch.IOUtil";

  // The layout of sockaddr_in.
  private static final short AF_INET = 2;
  private static final int PORT_OFFSET = 2;
  private static final int ADDRESS_OFFSET = 4;

  private SocketHooks() {}

  private static Endpoint socket(FileDescriptor fd) {
    return (Endpoint) DescriptorHooks.of(fd);
  }

  private static TcpSocket tcp(FileDescriptor fd) {
    return (TcpSocket) socket(fd);
  }

  private static UdpSocket udp(FileDescriptor fd) {
    return (UdpSocket) socket(fd);
  }

  @Hook(NET)
  public static int socket0(boolean isIpv6, boolean isStream, boolean reuses, boolean isFast) {
    Machine machine = Machine.current();
    return machine.open(isStream ? new TcpSocket(machine.network) : new UdpSocket(machine.network));
  }

  @Hook(NET)
  public static void bind0(
      FileDescriptor fd, boolean isIpv6, boolean isExclusive, InetAddress address, int port)
      throws IOException {
    socket(fd).bind(address, port);
  }

  @Hook(NET)
  public static void listen(FileDescriptor fd, int backlog) {
    tcp(fd).listen();
  }

  @Hook(NET)
  public static int accept(FileDescriptor fd, FileDescriptor accepted, InetSocketAddress[] from) {
    TcpSocket socket = tcp(fd).accept();
    if (socket == null) {
      return IOStatus.UNAVAILABLE;
    }
    IOUtil.setfdVal(accepted, Machine.current().open(socket));
    from[0] = socket.remote();
    return 1;
  }

  @Hook(NET)
  public static int connect0(boolean isIpv6, FileDescriptor fd, InetAddress address, int port)
      throws IOException {
    socket(fd).connect(address, port);
    return socket(fd) instanceof UdpSocket ? 1 : IOStatus.UNAVAILABLE;
  }

  @Hook(NET)
  public static boolean pollConnect(FileDescriptor fd, long millis) throws IOException {
    if (poll(fd, Pollable.OUT, millis) == 0) {
      return false;
    }
    if (!tcp(fd).connection().isEstablished()) {
      throw new ConnectException("Connection refused");
    }
    return true;
  }

  @Hook(NET)
  public static int poll(FileDescriptor fd, int events, long millis) {
    return Blocking.poll(socket(fd), events, millis);
  }

  @Hook(NET)
  public static void shutdown(FileDescriptor fd, int how) {
    Connection connection = tcp(fd).connection();
    if (connection != null && connection.isEstablished()) {
      if (how != Net.SHUT_WR) {
        connection.endInput();
      }
      if (how != Net.SHUT_RD) {
        connection.endOutput();
      }
    }
  }

  @Hook(NET)
  public static int available(FileDescriptor fd) {
    return tcp(fd).connection().available();
  }

  @Hook(NET)
  public static InetSocketAddress localAddress(FileDescriptor fd) {
    return socket(fd).local();
  }

  @Hook(NET)
  public static InetSocketAddress remoteAddress(FileDescriptor fd) {
    return socket(fd).remote();
  }

  @Hook(NET)
  public static int getIntOption0(FileDescriptor fd, boolean converts, int level, int name) {
    return socket(fd).options.getOrDefault(new Endpoint.Option(level, name), 0);
  }

  @Hook(NET)
  public static void setIntOption0(
      FileDescriptor fd, boolean converts, int level, int name, int value, boolean isIpv6) {
    socket(fd).options.put(new Endpoint.Option(level, name), value);
  }

  /// Options such as `TCP_KEEPIDLE` have no effect either.
  @Hook(value = NET, when = "isExtended")
  public static void setSocketOption(
      FileDescriptor fd, ProtocolFamily family, SocketOption<?> option, Object value) {}

  public static boolean isExtended(
      FileDescriptor fd, ProtocolFamily family, SocketOption<?> option) {
    return Calls.isSimulated() && option.getClass().getModule() != Net.class.getModule();
  }

  @Hook(NET)
  public static void setInterface4(FileDescriptor fd, int address) {}

  @Hook(NET)
  public static int getInterface4(FileDescriptor fd) {
    return 0;
  }

  @Hook(IO)
  public static void configureBlocking(FileDescriptor fd, boolean isBlocking) {
    setBlocking(DescriptorHooks.number(fd), isBlocking);
  }

  private static void setBlocking(int fd, boolean isBlocking) {
    if (isBlocking) {
      Machine.current().nonBlocking.remove(fd);
    } else {
      Machine.current().nonBlocking.add(fd);
    }
  }

  /// Closing a descriptor already wakes the threads that wait for it.
  @Hook("sun.nio.ch.NativeThread")
  public static void signal0(long thread) {}

  @Hook(IO)
  public static long makePipe(boolean isBlocking) throws IOException {
    List<TcpSocket> ends = Machine.current().network.pair();
    long source = Machine.current().open(ends.getFirst());
    int sink = Machine.current().open(ends.getLast());
    setBlocking(sink, isBlocking);
    return source << Integer.SIZE | sink;
  }

  @Hook(DATAGRAMS)
  public static int send0(
      FileDescriptor fd, long address, int length, long target, int targetLength)
      throws IOException {
    InetAddress host =
        InetAddress.getByAddress(Memory.read(target + ADDRESS_OFFSET, Integer.BYTES));
    int port = Memory.UNSAFE.getCharUnaligned(null, target + PORT_OFFSET, true);
    udp(fd).send(new InetSocketAddress(host, port), Memory.read(address, length));
    return length;
  }

  @Hook(DATAGRAMS)
  public static int receive0(
      FileDescriptor fd, long address, int length, long source, boolean isConnected)
      throws IOException {
    udp(fd)
        .nextSender()
        .ifPresent(sender -> {
          Memory.UNSAFE.putShort(source, AF_INET);
          Memory.UNSAFE.putCharUnaligned(null, source + PORT_OFFSET, (char) sender.getPort(), true);
          Memory.write(source + ADDRESS_OFFSET, sender.getAddress().getAddress(), 0, Integer.BYTES);
        });
    return DescriptorHooks.read0(fd, address, length);
  }

  @Hook(DATAGRAMS)
  public static void disconnect0(FileDescriptor fd, boolean isIpv6) {
    udp(fd).disconnect();
  }

  @Hook(EVENT_FD)
  public static int eventfd0() {
    return Machine.current().open(new EventCounter());
  }

  @Hook(EVENT_FD)
  public static int set0(int fd) {
    ((EventCounter) Machine.descriptor(fd)).add(1);
    return Long.BYTES;
  }

  @Hook(IO)
  public static boolean drain(int fd) {
    ((EventCounter) Machine.descriptor(fd)).clear();
    return true;
  }

  @Hook(EPOLL)
  public static int create() {
    return Machine.current().open(new Epoll());
  }

  @Hook(EPOLL)
  public static long allocatePollArray(int count) {
    return MemoryHooks.allocateMemory(null, EPoll.getEvent(0, count));
  }

  @Hook(EPOLL)
  public static void freePollArray(long address) {
    MemoryHooks.freeMemory(null, address);
  }

  @Hook(EPOLL)
  public static int ctl(int epollFd, int operation, int fd, int events) {
    Epoll epoll = (Epoll) Machine.descriptor(epollFd);
    Pollable target = (Pollable) Machine.descriptor(fd);
    epoll.remove(target);
    if (operation != EPoll.EPOLL_CTL_DEL) {
      epoll.add(new Epoll.Interest(fd, target, events, fd));
    }
    return 0;
  }

  @Hook(EPOLL)
  public static int wait(int epollFd, long array, int capacity, int millis) {
    Epoll epoll = (Epoll) Machine.descriptor(epollFd);
    if (Blocking.poll(epoll, Pollable.IN, millis) == 0 && millis == 0) {
      // Netty polls like this for the last half millisecond before a timer.
      Task.current().poll(4);
    }
    int count = 0;
    for (Epoll.Interest interest : epoll.interests()) {
      if (count < capacity && interest.ready() != 0) {
        Memory.UNSAFE.putInt(EPoll.getEvent(array, count++), interest.ready());
        // The data is the last field, whether or not the architecture packs the structure.
        Memory.UNSAFE.putInt(EPoll.getEvent(array, count) - Long.BYTES, (int) interest.data());
      }
    }
    return count;
  }
}
