package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Generates keys and certificates with OpenSSL.
final class Certificates {
  /// Only `server` is for an IP address. The keys of `sec1`, `pkcs1` and all others are in SEC 1,
  /// PKCS #1 and PKCS #8 format.
  private static final String SCRIPT =
      """
      set -e
      cat >ca.cnf <<END
      [ca]
      default_ca = test
      [test]
      database = index.txt
      new_certs_dir = .
      rand_serial = yes
      unique_subject = no
      default_md = sha256
      copy_extensions = copy
      policy = any
      [any]
      organizationName = optional
      commonName = optional
      END
      : >index.txt
      key() { openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out $1.key; }
      sign() {
        [ -f $1.key ] || key $1
        openssl req -new -key $1.key -subj $3 -addext subjectAltName=DNS:*.etcd.test$5 -out $1.csr
        openssl ca -batch -notext -config ca.cnf -cert $2.pem -keyfile $2.key -in $1.csr \\
          -out $1.pem -startdate 20200101000000Z -enddate ${4}0101000000Z
      }
      for ca in ca other-ca; do
        key $ca
        openssl req -x509 -key $ca.key -subj /CN=$ca -days 2 -out $ca.pem
      done
      openssl ecparam -name prime256v1 -genkey -out sec1.key
      openssl genrsa -traditional -out pkcs1.key 2048
      sign server ca /CN=server 2099 ,IP:127.0.0.1
      for name in client sec1 pkcs1; do sign $name ca /O=test 2099; done
      sign named ca /CN=tester 2099
      sign expired ca /O=test 2021
      sign foreign other-ca /O=test 2099
      """;

  private Certificates() {}

  /// Writes `NAME.pem` and `NAME.key` for each name in the script.
  static void generate(Path folder) throws IOException {
    Files.createDirectories(folder);
    Process process =
        new ProcessBuilder("sh", "-c", SCRIPT)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
  }
}
