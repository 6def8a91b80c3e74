package dev.labrys.cluster.host;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A command that runs through the API of a container engine or of Kubernetes, as a [Process].
///
/// The client of the API passes on the output and the exit code. The command keeps running if this
/// is destroyed, but its standard input ends.
public final class ApiProcess extends Process {
  private static final int BUFFER_BYTES = 1 << 20;

  /// The exit code of a command whose connection was lost, as with `ssh`.
  private static final int DISCONNECTED = 255;

  private final PipedInputStream output = new PipedInputStream(BUFFER_BYTES);
  private final PipedInputStream errors = new PipedInputStream(BUFFER_BYTES);
  private final OutputStream outputSink = new Sink(output);
  private final OutputStream errorSink = new Sink(errors);
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private volatile OutputStream input = OutputStream.nullOutputStream();

  public ApiProcess() throws IOException {}

  /// The writing end of a pipe. Without a flush, the reader would wait for up to a second.
  private static final class Sink extends FilterOutputStream {
    Sink(PipedInputStream reader) throws IOException {
      super(new PipedOutputStream(reader));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
      out.flush();
    }
  }

  /// Returns the stream to which the client writes the command's standard output.
  public OutputStream outputSink() {
    return outputSink;
  }

  /// Returns the stream to which the client writes the command's standard error.
  public OutputStream errorSink() {
    return errorSink;
  }

  /// Sets the command's standard input, and what closes the connection once the command has ended.
  public void connect(OutputStream standardInput, Runnable disconnect) {
    input = standardInput;
    var _ = exitCode.thenRun(disconnect);
  }

  /// Ends this process, after all output has been written.
  ///
  /// @param code null if it is unknown
  public void exit(@Nullable Number code) {
    try (outputSink;
        errorSink) {
      exitCode.complete(code == null ? DISCONNECTED : code.intValue());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public OutputStream getOutputStream() {
    return input;
  }

  @Override
  public InputStream getInputStream() {
    return output;
  }

  @Override
  public InputStream getErrorStream() {
    return errors;
  }

  @Override
  public int waitFor() {
    return exitCode.join();
  }

  @Override
  public int exitValue() {
    if (!exitCode.isDone()) {
      throw new IllegalThreadStateException("the command is still running");
    }
    return exitCode.join();
  }

  @Override
  public Stream<ProcessHandle> descendants() {
    return Stream.empty();
  }

  @Override
  public void destroy() {
    exit(null);
  }
}
