package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.raft.Input;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.Response;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.sim.ClientRequest;
import dev.labrys.record.node.Output;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Serves the line protocol, with the additional requests that docs/guide/node.md lists.
final class Clients {
  private static final long TIMEOUT_SECONDS = 10;

  private final String cluster;
  private final EventLoop loop;
  private final Shell shell;
  private final FaultyFiles files;
  private final NodeLog log;

  /// The requests that Raft has not answered yet. Accessed only by the event loop.
  private final Map<RequestId, Pending> pending = new HashMap<>();

  private long lastRequestId;

  /// @param format converts an output of the state machine to a reply
  private record Pending(CompletableFuture<String> reply, Function<Bytes, String> format) {}

  Clients(String cluster, EventLoop loop, Shell shell, FaultyFiles files, NodeLog log) {
    this.cluster = cluster;
    this.loop = loop;
    this.shell = shell;
    this.files = files;
    this.log = log;
  }

  /// Answers the requests of a connection, one at a time.
  void serve(Connection connection) throws IOException, InterruptedException {
    for (String line = connection.readLine(); line != null; line = connection.readLine()) {
      connection.sendLine(call(line));
    }
  }

  private String call(String line) throws InterruptedException {
    // Another cluster may have taken over the port of a node that is down.
    if (line.startsWith("@") && !line.startsWith("@" + cluster + " ")) {
      return "fail this node belongs to the cluster " + cluster;
    }
    CompletableFuture<String> reply = new CompletableFuture<>();
    try {
      loop.execute(parse(line.substring(line.startsWith("@") ? cluster.length() + 2 : 0), reply));
      return reply.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return "fail malformed request";
    } catch (TimeoutException _) {
      return "unknown deadline";
    } catch (ExecutionException e) {
      throw new IllegalStateException("replies never complete exceptionally", e);
    }
  }

  /// Returns the task with which the event loop handles a request.
  private Runnable parse(String line, CompletableFuture<String> reply) {
    String[] words = line.split(" ", -1);
    return switch (words[0]) {
      case "get", "put", "cas" -> store(line.getBytes(StandardCharsets.US_ASCII), reply);
      case "session" -> store(Base64.getDecoder().decode(words[1]), reply);
      case "status" -> () -> reply.complete("ok " + shell.status());
      case "transfer" -> {
        ServerId target = NodeArguments.server(words[1]);
        yield submit(id -> new Input.TransferRequested(id, target), new Pending(reply, _ -> "ok"));
      }
      case "members" -> {
        List<ServerId> voters =
            Stream.of(words[1].split(",", -1)).map(NodeArguments::server).distinct().toList();
        yield submit(
            id -> new Input.MembershipRequested(id, voters, List.of()),
            new Pending(reply, _ -> "ok"));
      }
      case "stall-timers" -> inject(line, shell::stallTimer, Long.parseLong(words[1]), reply);
      case "drift-timers" -> inject(line, shell::driftTimer, Long.parseLong(words[1]), reply);
      case "disk" -> {
        FaultyFiles.Kind kind = FaultyFiles.Kind.valueOf(words[1].toUpperCase(Locale.ROOT));
        LongConsumer fault = delay -> files.setFault(new FaultyFiles.Fault(kind, delay));
        yield inject(line, fault, Long.parseLong(words[2]), reply);
      }
      default -> throw new IllegalArgumentException("unknown request");
    };
  }

  private Runnable store(byte[] data, CompletableFuture<String> reply) {
    ClientRequest request = ClientRequest.decode(data);
    return submit(
        id ->
            request.isRead()
                ? new Input.ReadRequested(id, request.bytes())
                : new Input.Proposed(id, request.bytes()),
        new Pending(reply, output -> format(request, output)));
  }

  private static String format(ClientRequest request, Bytes output) {
    Output.Reply reply = request.reply(0, output);
    return (reply.result() == Output.Result.OK ? "ok " : "unknown ")
        + (request.isText() ? reply.text() : Base64.getEncoder().encodeToString(reply.data()));
  }

  private Runnable submit(Function<RequestId, Input> input, Pending request) {
    return () -> {
      RequestId id = new RequestId(++lastRequestId);
      pending.put(id, request);
      shell.deliverRequest(input.apply(id));
    };
  }

  private Runnable inject(
      String line, LongConsumer fault, long amount, CompletableFuture<String> reply) {
    return () -> {
      log.event("asked", "for", line);
      fault.accept(amount);
      reply.complete("ok");
    };
  }

  /// Answers a request with the output of the state machine.
  void answer(RequestId id, Bytes output) {
    Pending request = pending.remove(id);
    if (request != null) {
      request.reply().complete(request.format().apply(output));
    }
  }

  /// Answers a request with Raft's own response.
  void respond(RequestId id, Response response) {
    String reply =
        switch (response) {
          case Response.Done _ -> "ok";
          case Response.Rejected(Response.RejectReason reason, _) ->
              (reason.isDefinite() ? "fail " : "unknown ") + Shell.keyword(reason);
        };
    Pending request = pending.remove(id);
    if (request != null) {
      request.reply().complete(reply);
    }
  }
}
