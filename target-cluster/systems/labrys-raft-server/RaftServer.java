import dev.labrys.keyvalue.store.Command;
import dev.labrys.keyvalue.store.Datum;
import dev.labrys.keyvalue.store.Query;
import dev.labrys.keyvalue.store.StepResult;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Input;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Status;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.node.ClientOutcome;
import dev.labrys.raft.node.NodeClient;
import dev.labrys.raft.node.NodeControl;
import dev.labrys.raft.node.NodeMain;
import dev.labrys.raft.node.NodeObserver;
import dev.labrys.raft.protocol.EventReporter;
import dev.labrys.record.node.Event;
import dev.labrys.record.node.Output;
import dev.labrys.record.node.Summary;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;

/// Runs a node of labrys-raft, serves the line protocol for it, and writes its events.
final class RaftServer implements NodeObserver {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final String cluster;
  private final String host;
  private final int port;
  private final OutputStream events;
  private final StringBuilder step = new StringBuilder();

  private EventReporter reporter;
  private String node;
  private Status status;
  private long snapshotIndex;

  private RaftServer(String cluster, String host, int port, OutputStream events) {
    this.cluster = cluster;
    this.host = host;
    this.port = port;
    this.events = events;
  }

  /// The arguments are `ID DATA PEER OTHER... -- HOST PORT EVENTS REPORT-EVENTS OPTION...`.
  public static void main(String[] args) throws IOException {
    List<String> words = List.of(args);
    List<String> others = words.subList(3, words.indexOf("--"));
    List<String> rest = words.subList(words.indexOf("--") + 1, words.size());
    Set<String> members = new TreeSet<>(Set.of(args[0]));
    others.forEach(other -> members.add(other.substring(0, other.indexOf('='))));
    // Concurrent runs may reuse each other's ports.
    String cluster = "run" + Math.abs(Path.of(args[1]).getParent().hashCode());
    List<String> command = new ArrayList<>();
    command.addAll(List.of("--cluster", cluster, "--node", args[0], "--data", args[1] + "/data"));
    command.addAll(List.of("--listen-peer", args[2], "--members", String.join(",", members)));
    if (!others.isEmpty()) {
      command.addAll(List.of("--peers", String.join(",", others)));
    }
    options(rest.subList(4, rest.size())).forEach(each -> command.addAll(List.of("--set", each)));
    OutputStream events =
        Boolean.parseBoolean(rest.get(3))
            ? new FileOutputStream(rest.get(2), true)
            : OutputStream.nullOutputStream();
    NodeMain.main(
        new RaftServer(cluster, rest.get(0), Integer.parseInt(rest.get(1)), events),
        command.toArray(String[]::new));
  }

  private static List<String> options(List<String> given) {
    List<String> options = new ArrayList<>(given);
    options.remove("mutant=none");
    try {
      RaftSetup.parse(options);
    } catch (IllegalArgumentException _) {
      // A system file varies each setting independently, but some read modes require these two.
      options.removeAll(List.of("check-quorum=false", "no-op=false"));
    }
    return options;
  }

  @Override
  public synchronized void recovered(PersistentState stored, String clientAddress) {
    node = clientAddress;
    step.append("\nlabrys 1 state log apply durable messages members\n");
    reporter = new EventReporter(stored, this::report);
    endStep();
    Thread.ofPlatform().daemon().start(this::serve);
  }

  private void serve() {
    try (ServerSocket server = new ServerSocket(port, 0, InetAddress.getByName(host))) {
      while (true) {
        Socket socket = server.accept();
        Thread.ofPlatform().daemon().start(() -> serve(socket));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void stepped(List<Input> inputs, List<Effect> effects, Status status) {
    for (Input input : inputs) {
      if (input instanceof Input.Received(ServerId from, Message message)) {
        report("receive", from, message);
      }
    }
    reporter.stepped(effects, status);
    this.status = status;
    endStep();
  }

  @Override
  public synchronized void sending(ServerId to, Message message) {
    report("send", to, message);
    endStep();
  }

  @Override
  public synchronized void synced(LogPosition last) {
    line("durable", last.index(), last.term());
    endStep();
  }

  @Override
  public synchronized void performing(Effect effect) {
    if (effect instanceof Effect.Apply apply) {
      line("apply", apply.entry().index(), EventReporter.hash(apply.entry()));
    } else if (effect instanceof Effect.Restore restore) {
      line("restore", restore.snapshot().last().index());
    }
    endStep();
  }

  private void report(String verb, ServerId peer, Message message) {
    Summary summary = EventReporter.summary(message);
    if (summary.kind() != Summary.Kind.OTHER) {
      String kind = summary.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
      int isOk = summary.isOk() ? 1 : 0;
      line(
          verb, peer.number(), "-", kind, summary.term(), summary.index(), summary.logTerm(), isOk);
    }
  }

  private void report(Output output) {
    switch (output) {
      case Event.State(long term, int vote, Event.Role role, long commit) ->
          line("state", term, vote, role.name().toLowerCase(Locale.ROOT), commit);
      case Event.Entry(long index, long term, long hash) -> line("entry", index, term, hash);
      case Event.Snapshot(long index, long term) -> {
        snapshotIndex = index;
        line("snapshot", index, term);
      }
      case Event.Members(List<Integer> voters, List<Integer> outgoing) ->
          line("voters", list(voters), list(outgoing));
      default -> throw new IllegalArgumentException(output.toString());
    }
  }

  private static String list(List<Integer> nodes) {
    return nodes.isEmpty() ? "-" : String.join(",", nodes.stream().map(String::valueOf).toList());
  }

  private void line(Object... words) {
    for (Object word : words) {
      step.append(word).append(' ');
    }
    step.setCharAt(step.length() - 1, '\n');
  }

  private void endStep() {
    try {
      if (!step.isEmpty()) {
        events.write(step.append("done\n").toString().getBytes(StandardCharsets.US_ASCII));
        step.setLength(0);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void serve(Socket socket) {
    try (socket;
        NodeClient client = new NodeClient(List.of(node), cluster, NodeClient.Redirects.REFUSE)) {
      socket.setTcpNoDelay(true);
      BufferedReader requests =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        socket
            .getOutputStream()
            .write((reply(line.split(" "), client) + "\n").getBytes(StandardCharsets.US_ASCII));
      }
    } catch (IOException _) {
      // The client has closed the connection, typically after a timeout.
    }
  }

  private String reply(String[] words, NodeClient client) {
    try {
      return switch (words[0]) {
        case "get" -> reply(client.query(new Query.Get(words[1]), TIMEOUT));
        case "put" -> reply(client.command(new Command.Put(words[1], Datum.of(words[2])), TIMEOUT));
        case "cas" -> {
          Datum expected = words[2].equals("-") ? Datum.nothing() : Datum.of(words[2]);
          yield reply(
              client.command(
                  new Command.CompareAndSet(words[1], expected, Datum.of(words[3])), TIMEOUT));
        }
        case "status" -> status();
        default -> {
          admin(words[0], words[1]);
          yield "ok";
        }
      };
    } catch (IOException | NoSuchElementException e) {
      return "unknown " + e.getMessage();
    }
  }

  private static String reply(ClientOutcome outcome) {
    return switch (outcome) {
      case ClientOutcome.Answered(StepResult.Found(Datum.Text value)) -> "ok " + value.text();
      case ClientOutcome.Answered(StepResult.Bool(boolean isSet)) -> "ok " + isSet;
      case ClientOutcome.Answered _ -> "ok -";
      case ClientOutcome.Refused(String reason) -> "fail not-leader: " + reason;
      case ClientOutcome.Unknown(String reason) -> "unknown " + reason;
    };
  }

  private NodeControl control() {
    return new NodeControl(cluster, TIMEOUT);
  }

  private synchronized String status() {
    if (status == null) {
      return "fail starting";
    }
    return (status.role() == Status.RoleName.LEADER ? "ok leader " : "ok follower ")
        + (status.term() + " " + status.commitIndex() + " applied=" + status.lastApplied())
        + (" last=" + status.last().index() + " last-term=" + status.last().term())
        + (" snapshot=" + snapshotIndex);
  }

  private void admin(String request, String target) throws IOException {
    int number = Integer.parseInt(target.substring(1));
    if (request.equals("transfer")) {
      control().transfer(node, number);
      return;
    }
    Set<Integer> voters = new TreeSet<>(control().status(node).orElseThrow().voters());
    if (voters.isEmpty()) {
      throw new IOException("another change is in progress");
    }
    voters.remove(number);
    if (request.equals("add")) {
      voters.add(number);
    }
    control().members(node, voters);
  }
}
