package dev.labrys.cluster.credentials;

import dev.labrys.cluster.config.InvalidInputException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/// Reads certificates and unencrypted private keys from PEM files (RFC 7468).
final class Pem {
  private Pem() {}

  /// Returns the certificates in a file; at least one.
  static List<X509Certificate> certificates(Path file) {
    List<X509Certificate> found = new ArrayList<>();
    try {
      for (Object object : objects(file)) {
        if (object instanceof X509CertificateHolder certificate) {
          found.add(new JcaX509CertificateConverter().getCertificate(certificate));
        }
      }
    } catch (CertificateException | IOException e) {
      throw new InvalidInputException(file + " contains a malformed certificate", e);
    }
    InvalidInputException.require(
        !found.isEmpty(), "expected a certificate in PEM format: " + file);
    return found;
  }

  /// Returns the private key for `owner` from a file in PKCS #8, PKCS #1 or SEC 1 format.
  static PrivateKey key(Path file, PublicKey owner) {
    try {
      for (Object object : objects(file)) {
        if ((object instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : object)
            instanceof PrivateKeyInfo key) {
          return KeyFactory.getInstance(owner.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
        }
      }
    } catch (GeneralSecurityException | IOException e) {
      throw new InvalidInputException(
          "%s is not the %s key of the certificate".formatted(file, owner.getAlgorithm()), e);
    }
    throw new InvalidInputException("expected an unencrypted private key in PEM format: " + file);
  }

  private static List<Object> objects(Path file) throws IOException {
    List<Object> objects = new ArrayList<>();
    try (PEMParser parser = new PEMParser(new StringReader(Credentials.read(file)))) {
      for (Object next = parser.readObject(); next != null; next = parser.readObject()) {
        objects.add(next);
      }
    }
    return objects;
  }
}
