package dev.labrys.sim.jvm.host;

import dev.labrys.sdk.node.Output;
import dev.labrys.sim.jvm.Boot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;
import jdk.internal.sim.Machine;
import jdk.internal.sim.net.Connection;

/// Passes lines to the client port of a program, and its answers back. It needs no threads.
final class LineClient {
  private static final int MAX_IDLE_SESSIONS = 20;

  private final Machine machine;
  private final Consumer<Output> replies;
  private final Deque<Session> idle = new ArrayDeque<>();

  LineClient(Machine machine, Consumer<Output> replies) {
    this.machine = machine;
    this.replies = replies;
  }

  /// Replies `OK` with the whole line that the program answers.
  void send(long id, byte[] line) {
    if (idle.isEmpty() && !machine.network.isListening(Boot.CLIENT_PORT)) {
      replies.accept(Output.Reply.fail(id, "connection refused"));
    } else {
      (idle.isEmpty() ? new Session() : idle.pop()).begin(id, line);
    }
  }

  /// A connection, which has one request at a time.
  private final class Session {
    private final Connection connection = machine.network.connect(Boot.CLIENT_PORT);
    private final StringBuilder answer = new StringBuilder();
    private long id;
    private boolean isPending;

    void begin(long request, byte[] line) {
      id = request;
      isPending = true;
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
      if (!isPending || (end >= 0 && end < answer.length() - 1)) {
        machine.hardware.abort("n%d sent two replies to one request".formatted(machine.host));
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
      if (isPending) {
        finish(Output.Reply.unknown(id, "connection closed"));
      }
    }

    private void finish(Output.Reply reply) {
      isPending = false;
      machine.flush();
      replies.accept(reply);
    }
  }
}
