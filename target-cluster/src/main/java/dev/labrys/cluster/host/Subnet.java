package dev.labrys.cluster.host;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A range of IPv4 addresses.
///
/// @param first the lowest address
/// @param prefix the number of leading bits that all addresses share
public record Subnet(int first, int prefix) {

  /// 198.18.0.0/15 is reserved for benchmarking (RFC 2544), so it does not clash with real
  /// networks.
  private static final int RANGE = (198 << 24) | (18 << 16);

  private static final int RANGE_BITS = 15;
  private static final int PREFIX = 24;
  private static final Pattern CIDR =
      Pattern.compile("(\\d{1,3})[.](\\d{1,3})[.](\\d{1,3})[.](\\d{1,3})/(\\d{1,2})");

  /// Returns the subnets that a cluster may use, starting at index `offset`. A random offset makes
  /// collisions between concurrent clusters unlikely.
  public static List<Subnet> candidates(int offset) {
    int count = 1 << (PREFIX - RANGE_BITS);
    return IntStream.range(0, count)
        .map(i -> Math.floorMod(offset + i, count))
        .mapToObj(index -> new Subnet(RANGE + (index << (Integer.SIZE - PREFIX)), PREFIX))
        .toList();
  }

  /// Parses a subnet such as `10.0.0.0/8`. Returns a singleton list, or an empty list for any other
  /// text, including IPv6.
  public static List<Subnet> parse(String text) {
    Matcher cidr = CIDR.matcher(text);
    if (!cidr.matches()) {
      return List.of();
    }
    int address = 0;
    for (int part = 1; part <= 4; part++) {
      address = (address << 8) | (Integer.parseInt(cidr.group(part)) & 0xff);
    }
    return List.of(new Subnet(address, Integer.parseInt(cidr.group(5))));
  }

  /// Returns the subnets of the local network interfaces.
  public static List<Subnet> ofThisMachine() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(networkInterface -> networkInterface.getInterfaceAddresses().stream())
          .filter(interfaceAddress -> interfaceAddress.getAddress() instanceof Inet4Address)
          .map(Subnet::of)
          .toList();
    } catch (SocketException e) {
      // Docker rejects a subnet that overlaps its own networks anyway.
      return List.of();
    }
  }

  private static Subnet of(InterfaceAddress address) {
    InetAddress host = address.getAddress();
    return new Subnet(
        ByteBuffer.wrap(host.getAddress()).getInt(), address.getNetworkPrefixLength());
  }

  public boolean overlaps(Subnet other) {
    int commonPrefix = Math.min(prefix, other.prefix);
    int mask = commonPrefix <= 0 ? 0 : -1 << (Integer.SIZE - commonPrefix);
    return (first & mask) == (other.first & mask);
  }

  /// Returns the address at the given offset in the subnet.
  public String address(int number) {
    int address = first + number;
    return "%d.%d.%d.%d"
        .formatted(address >>> 24, (address >>> 16) & 0xff, (address >>> 8) & 0xff, address & 0xff);
  }

  @Override
  public String toString() {
    return address(0) + "/" + prefix;
  }
}
