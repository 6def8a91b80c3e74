package dev.labrys.simulator.server;

import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.os.Kernel;
import dev.labrys.simulator.os.net.Connection;
import dev.labrys.simulator.os.net.Network;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Passes lines to the client port of a program, and its answers back. It needs no threads.
public final class LineSessions implements PortSessions {
  private static final int MAX_IDLE_SESSIONS = 20;
  private static final int MAX_LINE_LENGTH = 16 << 20;

  private final Kernel kernel;
  private final Network network;
  private final int port;
  private final Consumer<Output> replies;
  private final Deque<Session> idle = new ArrayDeque<>();
  private final List<Session> busy = new ArrayList<>();

  public LineSessions(Kernel kernel, Network network, int port, Consumer<Output> replies) {
    this.kernel = kernel;
    this.network = network;
    this.port = port;
    this.replies = replies;
  }

  /// Sends a line on the connection that was used last, or a new one if all are busy. Replies `OK`
  /// with the whole line that the program answers.
  @Override
  public void send(long id, byte[] line) {
    if (idle.isEmpty() && !network.isListening(port)) {
      replies.accept(Output.Reply.fail(id, "connection refused"));
    } else {
      (idle.isEmpty() ? new Session() : idle.pop()).begin(id, line);
    }
  }

  @Override
  public void close() {
    for (Session session : Stream.concat(idle.stream(), busy.stream()).toList()) {
      session.connection.onChange(() -> {});
      session.connection.close();
    }
  }

  /// A connection, which has one request at a time.
  private final class Session {
    private final Connection connection = network.connect(port);
    private final StringBuilder answer = new StringBuilder();
    private long id;

    void begin(long request, byte[] line) {
      id = request;
      busy.add(this);
      connection.onChange(this::receive);
      byte[] terminated = Arrays.copyOf(line, line.length + 1);
      terminated[line.length] = '\n';
      try {
        connection.write(terminated);
      } catch (IOException _) {
        closed();
      }
    }

    private void receive() {
      try {
        byte[] data = connection.read(Integer.MAX_VALUE);
        if (data == null) {
          closed();
        } else if (data.length > 0) {
          received(new String(data, StandardCharsets.UTF_8));
        }
      } catch (IOException _) {
        closed();
      }
    }

    private void received(String text) {
      int end = answer.append(text).indexOf("\n");
      if (!busy.contains(this) || (end >= 0 && end < answer.length() - 1)) {
        replies.accept(
            new Output.Abort("n%d sent two replies to one request".formatted(kernel.number())));
      } else if (answer.length() > MAX_LINE_LENGTH) {
        replies.accept(
            new Output.Abort("n%d sent a reply without an end".formatted(kernel.number())));
      } else if (end >= 0) {
        finish(Output.Reply.ok(id, answer.toString().strip()));
        answer.setLength(0);
        idle.push(this);
        if (idle.size() > MAX_IDLE_SESSIONS) {
          idle.removeLast().connection.close();
        }
      }
    }

    private void closed() {
      idle.remove(this);
      if (busy.contains(this)) {
        finish(Output.Reply.unknown(id, "connection closed"));
      }
    }

    private void finish(Output.Reply reply) {
      busy.remove(this);
      kernel.flush();
      replies.accept(reply);
    }
  }
}
