package dev.labrys.simulator.protocol;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.internal.InputCodec;
import dev.labrys.sdk.internal.LineReader;
import dev.labrys.sdk.internal.LineWriter;
import dev.labrys.sdk.internal.OutputCodec;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.Nodes;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;

/// An adapter that is loaded into this process, which it can hang or abort. Only a process that is
/// expendable may use it, on a single thread, and not again after a failure.
///
/// A step fails before it exceeds any limit of a [Child], which can then diagnose it.
@SuppressWarnings("restricted")
public final class InProcessNativeAdapter implements Adapter {
  private static final int CAPACITY = 1 << 23;
  private static final MethodHandle STEP =
      Linker.nativeLinker()
          .downcallHandle(FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT));

  private final LineReader in;
  private final LineWriter out;
  private final Set<Feature> features;

  public InProcessNativeAdapter(Path file) throws IOException {
    // The Go runtime can't be unloaded.
    Calls calls =
        new Calls(SymbolLookup.libraryLookup(file, Arena.global()).findOrThrow("labrys_step"));
    in = new LineReader(calls, CAPACITY);
    out = new LineWriter(calls);
    calls.write(ByteBuffer.allocate(0));
    in.nextLine();
    features = OutputCodec.readHello(in);
  }

  @Override
  public Set<Feature> features() {
    return features;
  }

  @Override
  public Nodes open() {
    return this::step;
  }

  private void step(int node, long nowNanos, Input input, Consumer<Output> outputs) {
    InputCodec.write(input, out.number(node).number(nowNanos)).endLine();
    try {
      out.flush();
      for (int count = 0; in.nextLine(); count++) {
        if (count == ChildNodes.MAX_OUTPUTS_PER_STEP) {
          throw new IOException("it has too many outputs");
        }
        Output output = OutputCodec.read(in.word(), in);
        in.requireEnd();
        if (output instanceof Output.Abort(String reason)) {
          throw new AdapterException(reason);
        }
        outputs.accept(output);
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new AdapterException("a step of the shared library failed: " + e, e);
    }
  }

  /// A channel to the library. Each write calls its step function once, and the result can then be
  /// read.
  private static final class Calls implements ByteChannel {
    private final MemorySegment function;
    private final MemorySegment memory = Arena.global().allocate(CAPACITY);
    private final ByteBuffer buffer = memory.asByteBuffer();

    Calls(MemorySegment function) {
      this.function = function;
    }

    @Override
    public int write(ByteBuffer input) throws IOException {
      int length = input.remaining();
      try {
        buffer.clear().put(input);
        buffer.clear().limit((int) STEP.invokeExact(function, memory, length, CAPACITY));
      } catch (Throwable e) {
        throw new IOException(e);
      }
      return length;
    }

    @Override
    public int read(ByteBuffer target) {
      if (!buffer.hasRemaining()) {
        return -1;
      }
      int count = Math.min(buffer.remaining(), target.remaining());
      buffer.get(target.array(), target.arrayOffset() + target.position(), count);
      target.position(target.position() + count);
      return count;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}
