package dev.labrys.harness.engine.store;

import dev.labrys.cluster.host.UserCache;
import dev.labrys.harness.engine.spec.AtomicFile;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.JsonFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.KeyGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Recognizes the runs that this user has made on this machine, which need no `--trust`.
///
/// As Jupyter does with notebooks, Labrys signs each of its runs with a random key from the user's
/// cache. The signature covers the files that say what to execute, and the location of the run,
/// because they may have relative paths. A run that was edited, moved or downloaded does not match.
public final class RunSignature {
  private static final String FILE = "signature";
  private static final String ALGORITHM = "HmacSHA256";
  private static final int BYTES = 32;

  private RunSignature() {}

  /// Signs a run whose experiments the user has chosen or trusted.
  public static void write(RunFolder run) {
    try {
      byte[] signature = compute(run, read(run));
      AtomicFile.write(run.path().resolve(FILE), out -> out.write(signature));
    } catch (IOException _) {
      // Without a writable cache, the run needs --trust like any other.
    }
  }

  /// Returns whether `run` has a valid signature that covers `cluster`. The caller passes what it
  /// is about to execute, because the files may have changed since it read them.
  public static boolean covers(RunFolder run, ClusterPlan cluster) {
    Path file = run.path().resolve(FILE);
    try {
      List<ExperimentFile> experiments = read(run);
      return Files.isRegularFile(file)
          && Files.size(file) == BYTES
          && MessageDigest.isEqual(Files.readAllBytes(file), compute(run, experiments))
          && experiments.stream().anyMatch(each -> each.cluster().describes(cluster));
    } catch (IOException _) {
      return false;
    }
  }

  private static List<ExperimentFile> read(RunFolder run) throws IOException {
    List<ExperimentFile> experiments = new ArrayList<>();
    for (Path file : run.experimentFiles()) {
      experiments.add(ExperimentFile.read(file));
    }
    return experiments;
  }

  private static byte[] compute(RunFolder run, List<ExperimentFile> experiments)
      throws IOException {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key(), ALGORITHM));
      mac.update(run.path().toRealPath().toString().getBytes(StandardCharsets.UTF_8));
      for (ExperimentFile experiment : experiments) {
        mac.update(JsonFiles.line(experiment).getBytes(StandardCharsets.UTF_8));
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
    }
  }

  private static synchronized byte[] key() throws IOException, GeneralSecurityException {
    Path file = Files.createDirectories(UserCache.folder()).resolve("run-key");
    if (!Files.exists(file) || Files.size(file) != BYTES) {
      byte[] key = KeyGenerator.getInstance(ALGORITHM).generateKey().getEncoded();
      Path draft =
          Files.createTempFile(
              UserCache.folder(),
              "run-key",
              "",
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.move(Files.write(draft, key), file, StandardCopyOption.ATOMIC_MOVE);
    }
    return Files.readAllBytes(file);
  }
}
