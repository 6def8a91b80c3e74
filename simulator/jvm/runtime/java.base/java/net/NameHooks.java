package java.net;

import dev.labrys.simulator.os.net.Network;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import jdk.internal.sim.Hook;
import jdk.internal.sim.Machine;

/// Host names, and the only network interface.
public final class NameHooks {
  private static final String ADDRESS = "java.net.InetAddress";
  private static final String INTERFACE = "java.net.NetworkInterface";

  private NameHooks() {}

  @Hook(ADDRESS)
  public static InetAddress getLocalHost() throws UnknownHostException {
    return getAllByName0("n" + Machine.current().host, false)[0];
  }

  @Hook(ADDRESS)
  public static InetAddress[] getAllByName0(String name, boolean usesCache)
      throws UnknownHostException {
    if (name.equals("localhost")) {
      return new InetAddress[] {InetAddress.getLoopbackAddress()};
    }
    if (!name.matches("n\\d{1,2}")) {
      throw new UnknownHostException(name + ": Name or service not known");
    }
    return new InetAddress[] {
      InetAddress.getByAddress(
          name, Network.address(Integer.parseInt(name.substring(1))).getAddress())
    };
  }

  @Hook(ADDRESS)
  public static String getHostFromNameService(InetAddress address) throws IOException {
    if (!address.isLoopbackAddress()) {
      return address.getHostAddress();
    }
    return address.equals(InetAddress.getLoopbackAddress())
        ? "localhost"
        : "n" + Machine.current().network.host(address);
  }

  @Hook(ADDRESS)
  public static boolean isReachable(
      InetAddress address, NetworkInterface via, int hops, int millis) {
    return address.isLoopbackAddress();
  }

  @Hook(INTERFACE)
  public static NetworkInterface[] getAll() {
    InetAddress[] addresses = {
      Network.address(Machine.current().host), InetAddress.getLoopbackAddress()
    };
    return new NetworkInterface[] {new NetworkInterface("lo", 1, addresses)};
  }

  @Hook(INTERFACE)
  public static NetworkInterface getByInetAddress0(InetAddress address) {
    return boundInetAddress0(address) ? getAll()[0] : null;
  }

  @Hook(INTERFACE)
  public static NetworkInterface getByName0(String name) {
    return name.equals("lo") ? getAll()[0] : null;
  }

  @Hook(INTERFACE)
  public static boolean boundInetAddress0(InetAddress address) {
    return getAll()[0].inetAddresses().anyMatch(address::equals);
  }

  @Hook(INTERFACE)
  public static Enumeration<NetworkInterface> getSubInterfaces(NetworkInterface parent) {
    return Collections.emptyEnumeration();
  }

  @Hook(INTERFACE)
  public static byte[] getMacAddr0(byte[] address, String name, int index) {
    return new byte[] {0, 1, 2, 3, 4, (byte) Machine.current().host};
  }
}
