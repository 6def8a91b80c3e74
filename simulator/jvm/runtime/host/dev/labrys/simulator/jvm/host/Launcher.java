package dev.labrys.simulator.jvm.host;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import jdk.internal.sim.ReflectionHooks;

/// Starts the [Host] with its own class loader, so that Labrys and the program can't see each
/// other's libraries.
public final class Launcher {
  private Launcher() {}

  /// @param args the class path of the host, one entry each
  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    URL[] urls = new URL[args.length];
    for (int i = 0; i < args.length; i++) {
      urls[i] = Path.of(args[i]).toUri().toURL();
    }
    ClassLoader loader =
        new URLClassLoader(ReflectionHooks.HOST_LOADER, urls, ClassLoader.getPlatformClassLoader());
    loader.loadClass(Launcher.class.getPackageName() + ".Host").getMethod("serve").invoke(null);
  }
}
