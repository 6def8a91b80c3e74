package dev.labrys.cluster.credentials;

import dev.labrys.cluster.config.InvalidInputException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/// The TLS settings of clients. The server's certificate is always verified.
///
/// @param ca the certificates to trust; empty for those that the JDK trusts
/// @param cert the client certificate, followed by any intermediate certificates
/// @param key the private key of the client certificate
/// @param serverName the name that server certificates must have; empty for the host of the address
public record Tls(
    Optional<Path> ca, Optional<Path> cert, Optional<Path> key, Optional<String> serverName) {
  /// TLS with the JDK's certificate authorities and no client certificate.
  public static final Tls DEFAULT =
      new Tls(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  private static final String VARIABLE = "LABRYS_TLS";
  private static final int TIMEOUT_MILLIS = 3_000;

  void export(Map<String, String> environment) {
    environment.put(VARIABLE, "true");
    ca.ifPresent(file -> environment.put(VARIABLE + "_CA", file.toString()));
    cert.ifPresent(file -> environment.put(VARIABLE + "_CERT", file.toString()));
    key.ifPresent(file -> environment.put(VARIABLE + "_KEY", file.toString()));
    serverName.ifPresent(name -> environment.put(VARIABLE + "_SERVER_NAME", name));
  }

  /// Reads the files and returns a context for clients.
  ///
  /// @throws InvalidInputException if a file is missing or malformed
  public SSLContext context() {
    return context(new ServerVerifier(this));
  }

  private SSLContext context(ServerVerifier verifier) {
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      if (cert.isPresent()) {
        List<X509Certificate> chain = Pem.certificates(cert.get());
        store.setKeyEntry(
            "client",
            Pem.key(key.orElseThrow(), chain.getFirst().getPublicKey()),
            new char[0],
            chain.toArray(X509Certificate[]::new));
      }
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(store, new char[0]);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), new TrustManager[] {verifier}, null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new InvalidInputException("cannot load the client certificate: " + e.getMessage(), e);
    }
  }

  /// Explains why the connection to a server was lost, by attempting a handshake.
  ///
  /// @param used the settings of the connection; empty if it did not use TLS
  /// @return the cause, or empty if it is not related to TLS
  public static Optional<String> diagnose(Optional<Tls> used, String host, int port) {
    Tls tls = used.orElse(DEFAULT);
    ServerVerifier verifier = new ServerVerifier(tls);
    boolean isAccepted = isAccepted(tls.context(verifier), host, port);
    if (used.isEmpty()) {
      return verifier.hasSeenCertificate()
          ? Optional.of("the node expects TLS: add 'tls' to the cluster file")
          : Optional.empty();
    }
    if (isAccepted) {
      return Optional.empty();
    }
    return verifier.hasSeenCertificate()
        ? verifier.rejection().or(() -> Optional.of(tls.clientProblem()))
        : Optional.of("the node does not answer with TLS: check the port, or remove 'tls'");
  }

  private static boolean isAccepted(SSLContext context, String host, int port) {
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      plain.setSoTimeout(TIMEOUT_MILLIS);
      SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, false);
      socket.startHandshake();
      try {
        // In TLS 1.3, the server rejects a client after the client has completed the handshake.
        return socket.getInputStream().read() >= 0;
      } catch (SocketTimeoutException _) {
        return true;
      }
    } catch (IOException _) {
      return false;
    }
  }

  private String clientProblem() {
    if (cert.isEmpty()) {
      return "the node requires a client certificate: add 'cert' and 'key' to 'tls'";
    }
    try {
      ServerVerifier.requireCurrent(Pem.certificates(cert.get()), "the client certificate");
      return "the node rejected the client certificate: check its CA, its key and its key usage";
    } catch (CertificateException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
