package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.Address;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/// Connects to real servers.
///
/// @param tls applies to [#fetch]; the line protocol is never encrypted
public record SocketDialer(Optional<SSLContext> tls) implements Dialer {
  public static final SocketDialer PLAIN = new SocketDialer(Optional.empty());

  private static final int CHUNK_BYTES = 1 << 16;

  @Override
  public Wire open(String server, Address address, long deadline) throws IOException {
    return new SocketWire(server, SocketWire.connect(address, deadline));
  }

  @Override
  public byte[] fetch(Address address, byte[] request, Predicate<byte[]> isComplete, long deadline)
      throws IOException {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try (Socket plain = SocketWire.connect(address, deadline)) {
      Socket socket = tls.isPresent() ? secure(plain, address, deadline) : plain;
      socket.getOutputStream().write(request);
      byte[] chunk = new byte[CHUNK_BYTES];
      while (received.size() < SocketWire.MAX_BYTES && !isComplete.test(received.toByteArray())) {
        socket.setSoTimeout(SocketWire.remainingMillis(deadline));
        int length = socket.getInputStream().read(chunk);
        if (length < 0) {
          break;
        }
        received.write(chunk, 0, length);
      }
      return received.toByteArray();
    } catch (SocketTimeoutException e) {
      throw new IOException("timed-out", e);
    } catch (SocketException e) {
      throw new IOException("connection-lost", e);
    }
  }

  private Socket secure(Socket plain, Address address, long deadline) throws IOException {
    plain.setSoTimeout(SocketWire.remainingMillis(deadline));
    return tls.orElseThrow()
        .getSocketFactory()
        .createSocket(plain, address.host(), address.port(), true);
  }
}
