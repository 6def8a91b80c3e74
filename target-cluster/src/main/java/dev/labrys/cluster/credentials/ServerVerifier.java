package dev.labrys.cluster.credentials;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;

/// Verifies server certificates. The JDK validates the chain. Apache HttpClient's verifier checks
/// the name, because the JDK's HTTP client cannot expect a name other than the host that it
/// connects to.
final class ServerVerifier extends X509ExtendedTrustManager {

  private final Tls tls;
  private final X509TrustManager chains;
  private volatile boolean hasSeenCertificate;
  private volatile Optional<String> rejection = Optional.empty();

  ServerVerifier(Tls tls) {
    this.tls = tls;
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      for (X509Certificate ca : tls.ca().map(Pem::certificates).orElse(List.of())) {
        store.setCertificateEntry("ca" + store.size(), ca);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(tls.ca().isPresent() ? store : null);
      chains = (X509TrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  boolean hasSeenCertificate() {
    return hasSeenCertificate;
  }

  /// Returns why a certificate was rejected, if one was.
  Optional<String> rejection() {
    return rejection;
  }

  private void verify(X509Certificate[] chain, String type, String host)
      throws CertificateException {
    hasSeenCertificate = true;
    try {
      requireTrusted(chain, type);
      requireName(chain[0], tls.serverName().orElse(host));
    } catch (CertificateException e) {
      rejection = Optional.ofNullable(e.getMessage());
      throw e;
    }
  }

  private void requireTrusted(X509Certificate[] chain, String type) throws CertificateException {
    requireCurrent(List.of(chain[0]), "the server certificate");
    try {
      chains.checkServerTrusted(chain, type);
    } catch (CertificateException e) {
      requireCurrent(List.of(chain), "a CA of the server certificate");
      throw new CertificateException(
          "the server certificate, issued by %s, is not trusted: check 'ca' in 'tls'"
              .formatted(chain[0].getIssuerX500Principal()),
          e);
    }
  }

  static void requireCurrent(List<X509Certificate> chain, String description)
      throws CertificateException {
    for (X509Certificate certificate : chain) {
      Instant start = certificate.getNotBefore().toInstant();
      Instant end = certificate.getNotAfter().toInstant();
      if (Instant.now().isAfter(end)) {
        throw new CertificateException("%s expired at %s".formatted(description, end));
      }
      if (Instant.now().isBefore(start)) {
        throw new CertificateException("%s is not valid before %s".formatted(description, start));
      }
    }
  }

  private static void requireName(X509Certificate certificate, String expected)
      throws CertificateException {
    try {
      new DefaultHostnameVerifier().verify(expected, certificate);
    } catch (SSLException e) {
      Collection<List<?>> names =
          Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
      throw new CertificateException(
          "the server certificate is for %s, not for %s: set 'server-name' in 'tls'"
              .formatted(names.stream().map(name -> name.get(1)).toList(), expected),
          e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    verify(chain, type, engine.getPeerHost());
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    verify(chain, type, ((SSLSocket) socket).getHandshakeSession().getPeerHost());
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("the host is unknown");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("only servers are verified");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chains.getAcceptedIssuers();
  }
}
