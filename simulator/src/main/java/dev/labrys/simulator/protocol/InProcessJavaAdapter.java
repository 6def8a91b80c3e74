package dev.labrys.simulator.protocol;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.ProtocolServer;
import dev.labrys.sdk.internal.NodeHost;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Nodes;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// A Java adapter that is loaded into this process, under the same conditions as a
/// [InProcessNativeAdapter]. Its inputs and outputs are passed as objects. It shares only the JDK
/// and the SDK with Labrys.
public final class InProcessJavaAdapter implements Adapter {
  private final ClassLoader loader;
  private final Served served;
  private final List<Output> outputs = new ArrayList<>();

  private record Served(NodeHost nodes, Set<Feature> features) {}

  /// Calls the main method of an adapter, which must return after it has called
  /// [ProtocolServer#serve].
  ///
  /// @param arguments the main class, and its arguments
  public InProcessJavaAdapter(List<Path> classPath, List<String> arguments) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path entry : classPath) {
      urls.add(entry.toUri().toURL());
    }
    loader = new URLClassLoader(urls.toArray(URL[]::new), new SdkLoader());
    Thread.currentThread().setContextClassLoader(loader);
    AtomicReference<Served> result = new AtomicReference<>();
    NodeHost.IN_PROCESS.set((nodes, features) -> result.set(new Served(nodes, features)));
    try {
      // Only reflection can call a method of a class that is named in a command.
      Method main =
          loader.loadClass(arguments.getFirst()).getDeclaredMethod("main", String[].class);
      main.setAccessible(true);
      main.invoke(null, (Object) arguments.stream().skip(1).toArray(String[]::new));
    } catch (ReflectiveOperationException e) {
      throw new IOException("its static main method could not be called", e);
    } finally {
      NodeHost.IN_PROCESS.remove();
    }
    served =
        Optional.ofNullable(result.get())
            .orElseThrow(() -> new IOException("its main method has not served any nodes"));
  }

  @Override
  public Set<Feature> features() {
    return served.features();
  }

  @Override
  public Nodes open() {
    Thread.currentThread().setContextClassLoader(loader);
    return this::step;
  }

  /// Passes on the outputs after the step, so that an exception of the simulator is not taken for a
  /// crash of the node.
  private void step(int node, long nowNanos, Input input, Consumer<Output> consumer) {
    outputs.clear();
    served.nodes().step(node, nowNanos, input, outputs::add);
    if (outputs.size() > ChildNodes.MAX_OUTPUTS_PER_STEP) {
      throw new AdapterException("a step has too many outputs");
    }
    for (Output output : outputs) {
      if (output instanceof Output.Abort(String reason)) {
        throw new AdapterException(reason);
      }
      consumer.accept(output);
    }
  }

  /// Provides the JDK, and Labrys's own copy of the SDK.
  private static final class SdkLoader extends ClassLoader {
    SdkLoader() {
      super(getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (!name.startsWith(ProtocolServer.class.getPackageName() + ".")) {
        throw new ClassNotFoundException(name);
      }
      return ProtocolServer.class.getClassLoader().loadClass(name);
    }
  }
}
