package dev.labrys.raft.node;

import dev.labrys.raft.sim.ClientRequest;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;

/// Serves the line protocol, with the additional requests that the README lists.
record ClientServer(NodeOptions options, RealTimeHost host, NodeLog log) {
  /// Answers the requests of a connection, one at a time.
  void serve(Socket socket) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    StringBuilder line = new StringBuilder();
    // Unlike readLine, this ignores a request that the end of the connection has cut short.
    for (int next = in.read(); next >= 0; next = in.read()) {
      if (next == '\n') {
        String reply = answer(line.toString().strip()) + "\n";
        socket.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
        line.setLength(0);
      } else {
        line.append((char) next);
      }
    }
  }

  private String answer(String line) {
    String prefix = line.startsWith("@") ? "@" + options.cluster() + " " : "";
    // Another cluster may have taken over the port of a node that is down.
    if (!line.startsWith(prefix)) {
      return "fail this node belongs to the cluster " + options.cluster();
    }
    try {
      return execute(line.substring(prefix.length()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return "fail malformed request";
    }
  }

  private String execute(String line) {
    String[] words = line.split(" ", -1);
    return switch (words[0]) {
      case "get", "put", "cas" ->
          store(line.getBytes(StandardCharsets.US_ASCII), Output.Reply::text);
      case "session" ->
          store(
              Base64.getDecoder().decode(words[1]),
              reply -> Base64.getEncoder().encodeToString(reply.data()));
      case "status" -> "ok " + host.status();
      case "transfer" -> {
        int target = NodeOptions.number(words[1]);
        yield request(id -> new Input.Transfer(id, target), Output.Reply::text);
      }
      case "members" -> {
        List<Integer> voters =
            NodeOptions.items(words[1]).stream().map(NodeOptions::number).distinct().toList();
        yield request(id -> new Input.SetMembers(id, voters), Output.Reply::text);
      }
      default -> inject(line, words);
    };
  }

  private String inject(String line, String[] words) {
    if (!words[0].equals("stall-timers")) {
      throw new IllegalArgumentException("unknown request");
    }
    host.stallTimer(Long.parseLong(words[1]));
    log.event("asked", "for", line);
    return "ok";
  }

  private String store(byte[] data, Function<Output.Reply, String> value) {
    // A malformed request must fail here, because it would crash the step function.
    ClientRequest.decode(data);
    return request(id -> new Input.Request(id, data), value);
  }

  private String request(LongFunction<Input> input, Function<Output.Reply, String> value) {
    Output.Reply reply = host.request(input);
    return switch (reply.result()) {
      case OK -> "ok " + value.apply(reply);
      case FAIL -> "fail " + reply.text();
      // A leader that cannot accept the request now names itself.
      case REDIRECT -> reply.leader() == options.node() ? "fail rejected" : "fail not-leader";
      case UNKNOWN -> "unknown " + reply.text();
    };
  }
}
