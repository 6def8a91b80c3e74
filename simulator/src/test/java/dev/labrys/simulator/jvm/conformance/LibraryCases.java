package dev.labrys.simulator.jvm.conformance;

import static dev.labrys.simulator.jvm.conformance.Expect.expect;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.net.httpserver.HttpServer;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Parts of the JDK that have global state, or that bypass the rewritten classes.
public final class LibraryCases {
  public static final Object SINGLETON = new Object();

  private LibraryCases() {}

  @Case
  static void generatedCodeReadsStaticFields(Path folder) throws Throwable {
    byte[] bytes =
        ClassFile.of()
            .build(
                ClassDesc.of(LibraryCases.class.getName() + "Reader"),
                type ->
                    type.withMethodBody(
                        "read",
                        MethodTypeDesc.of(CD_Object),
                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                        code ->
                            code.getstatic(
                                    ClassDesc.of(LibraryCases.class.getName()),
                                    "SINGLETON",
                                    CD_Object)
                                .areturn()));
    class Loader extends ClassLoader {
      Class<?> define() {
        return defineClass(null, bytes, 0, bytes.length);
      }
    }
    var lookup = MethodHandles.lookup();
    expect(SINGLETON, new Loader().define().getMethod("read").invoke(null));
    expect(
        SINGLETON,
        lookup.defineHiddenClass(bytes, true).lookupClass().getMethod("read").invoke(null));
    expect(SINGLETON, lookup.unreflectGetter(LibraryCases.class.getField("SINGLETON")).invoke());
  }

  @Case
  static void stringsBeyondLatin1HaveHashCodes(Path folder) {
    expect(31 * 'α' + 'β', "αβ".hashCode());
  }

  @Case
  static void asynchronousFileChannelWrites(Path folder) throws Exception {
    try (var channel = AsynchronousFileChannel.open(folder.resolve("file"), CREATE, WRITE)) {
      expect(3, channel.write(ByteBuffer.allocate(3), 2).get());
      expect(5L, channel.size());
    }
  }

  @Case
  static void zipFileMayStayOpen(Path folder) throws Exception {
    Path file = folder.resolve("file.zip");
    try (var out = new ZipOutputStream(Files.newOutputStream(file))) {
      out.putNextEntry(new ZipEntry("entry"));
      out.write(7);
    }
    expect(7, new ZipFile(file.toFile()).getInputStream(new ZipEntry("entry")).read());
  }

  @Case
  static void httpServerAnswers(Path folder) throws Exception {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 1);
          exchange.getResponseBody().write(7);
          exchange.close();
        });
    server.start();
    try (var in = uri(server.getAddress().getPort()).toURL().openStream()) {
      expect(7, in.read());
    } finally {
      server.stop(0);
    }
  }

  @Case
  static void httpRequestTimesOut(Path folder) throws Exception {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var client = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(uri(silent.getLocalPort())).timeout(Duration.ofSeconds(1)).build();
      Throwable failure =
          client
              .sendAsync(request, HttpResponse.BodyHandlers.discarding())
              .handle((_, e) -> e.getCause())
              .get();
      expect(true, failure instanceof HttpTimeoutException);
    }
  }

  private static URI uri(int port) {
    return URI.create("http://localhost:" + port + "/");
  }
}
