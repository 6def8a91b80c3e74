import static java.nio.charset.StandardCharsets.UTF_8;

import dev.labrys.sdk.ProtocolServer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Event.Role;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.sdk.node.Summary.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A small Raft without snapshots or membership changes. Replace it with your own.
///
/// Events and message summaries are optional. They let Labrys check Raft's invariants in addition
/// to linearizability. An instance lives from a start to the next crash; only its files survive.
public final class RaftNode implements Node {
  private static final int ELECTION = 0;
  private static final int HEARTBEAT = 1;
  private static final long MILLISECOND = 1_000_000;
  private static final int MAX_BATCH = 100;
  private static final String NO_OP = "no-op";

  private final List<Entry> log = new ArrayList<>(List.of(new Entry(0, NO_OP)));
  private final Map<String, String> store = new HashMap<>();
  private final Map<Integer, Proposal> waiting = new HashMap<>();
  private final Map<Integer, Integer> next = new HashMap<>();
  private final Map<Integer, Integer> match = new HashMap<>();
  private final Set<Integer> votes = new HashSet<>();
  private Consumer<Output> out;
  private Random random;
  private List<Integer> peers;
  private boolean readsLocally;
  private Role role = Role.FOLLOWER;
  private int id;
  private long term;
  private int vote;
  private int leader;
  private int commit;

  private record Entry(long term, String command) {
    static Entry parse(String line) {
      String[] words = line.split(" ", 2);
      return new Entry(Long.parseLong(words[0]), words[1]);
    }

    String text() {
      return term + " " + command;
    }
  }

  private record Proposal(long request, long term) {}

  /// @param extra the commit index in an append request; the index to retry from in a rejection
  private record Message(Summary header, int extra, List<Entry> entries) {
    static Message parse(byte[] data) {
      List<String> lines = new String(data, UTF_8).lines().toList();
      String[] words = lines.get(0).split(" ");
      return new Message(
          new Summary(
              Kind.valueOf(words[0]),
              Long.parseLong(words[1]),
              Long.parseLong(words[2]),
              Long.parseLong(words[3]),
              Boolean.parseBoolean(words[4])),
          Integer.parseInt(words[5]),
          lines.stream().skip(1).map(Entry::parse).toList());
    }

    byte[] bytes() {
      String first =
          "%s %s %s %s %s %s\n"
              .formatted(
                  header.kind(),
                  header.term(),
                  header.index(),
                  header.logTerm(),
                  header.isOk(),
                  extra);
      return entries.stream()
          .map(Entry::text)
          .collect(Collectors.joining("\n", first, ""))
          .getBytes(UTF_8);
    }
  }

  public static void main(String[] args) throws IOException {
    ProtocolServer.serve(
        RaftNode::new, Set.of(Feature.STATE, Feature.LOG, Feature.APPLY, Feature.MESSAGES));
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> outputs) {
    out = outputs;
    if (input instanceof Input.Start start) {
      onStart(start);
    } else if (input instanceof Input.Timer timer && timer.id() == ELECTION) {
      onElectionTimeout();
    } else if (input instanceof Input.Timer && role == Role.LEADER) {
      broadcast();
    } else if (input instanceof Input.Message message) {
      onMessage(message.from(), Message.parse(message.data()));
    } else if (input instanceof Input.Request request) {
      onRequest(request.id(), new String(request.data(), UTF_8));
    }
  }

  private void onStart(Input.Start start) {
    id = start.node();
    peers = start.members().stream().filter(member -> member != id).toList();
    random = new Random(start.seed());
    readsLocally = start.settings().get("reads").equals("local");
    if (start.files().containsKey("vote")) {
      String[] words = new String(start.files().get("vote"), UTF_8).split(" ");
      term = Long.parseLong(words[0]);
      vote = Integer.parseInt(words[1]);
    }
    // A power loss may leave an incomplete last record.
    String file = new String(start.files().getOrDefault("log", new byte[0]), UTF_8);
    String records = file.substring(0, file.lastIndexOf('\n') + 1);
    for (String record : records.lines().toList()) {
      String[] words = record.split(" ", 2);
      log.subList(Integer.parseInt(words[0]), log.size()).clear();
      log.add(Entry.parse(words[1]));
    }
    out.accept(new Output.Replace("log", records.getBytes(UTF_8)));
    out.accept(new Output.Fsync());
    for (int index = 1; index < log.size(); index++) {
      out.accept(new Event.Entry(index, termAt(index), hash(index)));
    }
    report();
    resetElectionTimer();
  }

  private void onElectionTimeout() {
    resetElectionTimer();
    if (role != Role.LEADER) {
      save(term + 1, id, Role.CANDIDATE);
      votes.clear();
      Summary header = new Summary(Kind.VOTE_REQUEST, term, last(), termAt(last()), false);
      peers.forEach(peer -> send(peer, new Message(header, 0, List.of())));
      countVote(id);
    }
  }

  private void onMessage(int from, Message message) {
    Summary header = message.header();
    if (header.term() > term) {
      save(header.term(), 0, Role.FOLLOWER);
    }
    boolean isCurrent = header.term() == term;
    switch (header.kind()) {
      case VOTE_REQUEST -> onVoteRequest(from, header);
      case VOTE_RESPONSE -> {
        if (isCurrent && role == Role.CANDIDATE && header.isOk()) {
          countVote(from);
        }
      }
      case APPEND_REQUEST -> {
        if (isCurrent) {
          onAppend(from, message);
        } else {
          respond(from, Kind.APPEND_RESPONSE, false, 0, (int) header.index() + 1);
        }
      }
      default -> {
        if (isCurrent && role == Role.LEADER) {
          onAppendResponse(from, message);
        }
      }
    }
  }

  private void onVoteRequest(int candidate, Summary request) {
    boolean isUpToDate =
        request.logTerm() > termAt(last())
            || (request.logTerm() == termAt(last()) && request.index() >= last());
    if (request.term() == term && vote == 0 && isUpToDate) {
      save(term, candidate, role);
      resetElectionTimer();
    }
    respond(
        candidate,
        Kind.VOTE_RESPONSE,
        request.term() == term && vote == candidate && isUpToDate,
        0,
        0);
  }

  private void countVote(int voter) {
    votes.add(voter);
    if (2 * votes.size() > peers.size() + 1) {
      role = Role.LEADER;
      report();
      peers.forEach(peer -> next.put(peer, log.size()));
      peers.forEach(peer -> match.put(peer, 0));
      propose(NO_OP);
    }
  }

  private void onAppend(int from, Message request) {
    role = Role.FOLLOWER;
    leader = from;
    report();
    resetElectionTimer();
    int index = (int) request.header().index();
    if (index > last() || termAt(index) != request.header().logTerm()) {
      int retry = Math.min(index, log.size());
      while (retry <= last() && termAt(retry - 1) == termAt(retry)) {
        retry--; // Skip the conflicting term.
      }
      respond(from, Kind.APPEND_RESPONSE, false, 0, retry);
      return;
    }
    boolean hasChanged = false;
    for (Entry entry : request.entries()) {
      index++;
      if (index > last() || termAt(index) != entry.term()) {
        write(index, entry);
        hasChanged = true;
      }
    }
    if (hasChanged) {
      out.accept(new Output.Fsync());
    }
    commitTo(Math.min(request.extra(), index));
    respond(from, Kind.APPEND_RESPONSE, true, index, 0);
  }

  private void onAppendResponse(int peer, Message response) {
    if (response.header().isOk()) {
      match.merge(peer, (int) response.header().index(), Math::max);
      advanceCommit();
    } else {
      next.merge(peer, response.extra(), Math::min);
    }
    if (next.merge(peer, match.get(peer) + 1, Math::max) <= last()) {
      replicate(peer);
    }
  }

  private void onRequest(long request, String command) {
    if (readsLocally && command.startsWith("get ")) {
      // A bug: this node may be out of date.
      out.accept(Output.Reply.ok(request, execute(command)));
    } else if (role == Role.LEADER) {
      waiting.put(log.size(), new Proposal(request, term));
      propose(command);
    } else {
      out.accept(Output.Reply.redirect(request, leader));
    }
  }

  private void propose(String command) {
    write(log.size(), new Entry(term, command));
    out.accept(new Output.Fsync());
    advanceCommit();
    broadcast();
  }

  private void broadcast() {
    peers.forEach(this::replicate);
    out.accept(new Output.SetTimer(HEARTBEAT, 40 * MILLISECOND));
  }

  private void replicate(int peer) {
    int first = next.get(peer);
    int end = Math.min(first + MAX_BATCH, log.size());
    next.put(peer, end);
    Summary header = new Summary(Kind.APPEND_REQUEST, term, first - 1, termAt(first - 1), false);
    send(peer, new Message(header, commit, log.subList(first, end)));
  }

  private void advanceCommit() {
    List<Integer> stored = new ArrayList<>(match.values());
    stored.add(last());
    stored.sort(null);
    int index = stored.get((stored.size() - 1) / 2);
    if (termAt(index) == term) {
      commitTo(index);
    }
  }

  private void commitTo(int newCommit) {
    int applied = commit;
    if (newCommit > commit) {
      commit = newCommit;
      report();
    }
    for (int index = applied + 1; index <= commit; index++) {
      out.accept(new Event.Apply(index, hash(index)));
      String result = execute(log.get(index).command());
      Proposal proposal = waiting.remove(index);
      if (proposal != null && proposal.term() == termAt(index)) {
        out.accept(Output.Reply.ok(proposal.request(), result));
      }
    }
  }

  private String execute(String command) {
    String[] words = command.split(" ");
    return switch (words[0]) {
      case "get" -> store.getOrDefault(words[1], "-");
      case "put" -> {
        store.put(words[1], words[2]);
        yield "";
      }
      case "cas" -> {
        boolean matches = store.getOrDefault(words[1], "-").equals(words[2]);
        if (matches) {
          store.put(words[1], words[3]);
        }
        yield Boolean.toString(matches);
      }
      default -> "";
    };
  }

  private void save(long newTerm, int newVote, Role newRole) {
    term = newTerm;
    vote = newVote;
    role = newRole;
    leader = 0;
    out.accept(new Output.Replace("vote", (term + " " + vote).getBytes(UTF_8)));
    out.accept(new Output.Fsync());
    report();
  }

  /// Replaces the entries from `index` on. The caller syncs the log.
  private void write(int index, Entry entry) {
    log.subList(index, log.size()).clear();
    log.add(entry);
    out.accept(new Event.Entry(index, entry.term(), hash(index)));
    out.accept(new Output.Append("log", (index + " " + entry.text() + "\n").getBytes(UTF_8)));
  }

  private void respond(int to, Kind kind, boolean isOk, int index, int retry) {
    send(to, new Message(new Summary(kind, term, index, 0, isOk), retry, List.of()));
  }

  private void send(int to, Message message) {
    out.accept(new Output.Send(to, message.bytes(), message.header()));
  }

  private void report() {
    out.accept(new Event.State(term, vote, role, commit));
  }

  private void resetElectionTimer() {
    out.accept(
        new Output.SetTimer(ELECTION, random.nextLong(100 * MILLISECOND, 200 * MILLISECOND)));
  }

  private int last() {
    return log.size() - 1;
  }

  private long termAt(int index) {
    return log.get(index).term();
  }

  private long hash(int index) {
    return log.get(index).text().hashCode();
  }
}
