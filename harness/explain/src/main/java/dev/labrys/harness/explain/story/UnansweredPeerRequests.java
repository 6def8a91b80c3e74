package dev.labrys.harness.explain.story;

import dev.labrys.sdk.node.Summary;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The requests that one node has received from its peers, and has not answered yet.
///
/// Raft's responses do not name their requests, so the match is a guess from kinds, terms and
/// indexes. That is good enough to choose the steps of a story, but not to say that a step caused a
/// response. Suppose that a node receives a snapshot at entry 3 and a heartbeat, and later
/// acknowledges entries 3 and 4. Either request may have produced the wrong acknowledgment, so
/// neither match is [certain][Message#isRequestCertain].
final class UnansweredPeerRequests {
  private static final int MAX_REQUESTS = 64;

  private final Deque<Message> pending = new ArrayDeque<>();

  /// Whether the node has ever responded in a later step than that of the request.
  private boolean defersResponses;

  /// For each request that may have been answered, the first receipt with which it can be confused.
  private final Map<Message, Moment> doubts = new HashMap<>();

  void add(Message request) {
    pending.addFirst(request);
    if (pending.size() > MAX_REQUESTS) {
      doubts.remove(pending.removeLast());
    }
  }

  void clear() {
    pending.clear();
    doubts.clear();
  }

  /// Links a message that the node sends with the request that it most likely answers, if any.
  void match(Message message) {
    Optional<Message> guess = likelyRequest(message);
    boolean isImmediate =
        guess.filter(request -> request.equals(message.sender.received)).isPresent();
    defersResponses |= guess.isPresent() && !isImmediate;
    if (isImmediate && (message.sender.isAttributed || !defersResponses)) {
      message.isRequestCertain = true;
    } else {
      List<Message> possible =
          pending.stream().filter(other -> mayAnswer(message, other)).distinct().toList();
      message.isRequestCertain =
          possible.size() == 1 && guess.filter(request -> !doubts.containsKey(request)).isPresent();
      message.origin =
          possible.stream()
              .map(other -> doubts.getOrDefault(other, Objects.requireNonNull(other.receiver)))
              .min(Comparator.comparingLong(receipt -> receipt.order))
              .orElse(message.sender);
      possible.forEach(other -> doubts.put(other, message.origin));
    }
    guess.ifPresent(request -> {
      pending.remove(request);
      doubts.remove(request);
      message.request = request;
      request.response = message;
    });
  }

  private Optional<Message> likelyRequest(Message message) {
    // Some libraries acknowledge a snapshot as they do entries.
    Optional<Message> snapshot =
        pending.stream()
            .filter(request -> request.from() == message.to)
            .findFirst()
            .filter(request ->
                request.summary.kind() == Summary.Kind.SNAPSHOT_REQUEST
                    && message.isAcknowledgment()
                    && request.summary.index() == message.summary.index()
                    && request.summary.term() == message.summary.term());
    if (snapshot.isPresent()) {
      return snapshot;
    }
    // The most recent request comes first. An acknowledgment belongs to the one with its entries.
    List<Message> candidates =
        pending.stream()
            .filter(
                request -> request.from() == message.to && message.summary.answers(request.summary))
            .filter(request ->
                !message.summary.isOk() || request.summary.term() == message.summary.term())
            .toList();
    List<Message> fitting =
        candidates.stream()
            .filter(request ->
                message.isAcknowledgment() && fitsIndex(message.summary, request.summary))
            .toList();
    List<Message> requests = fitting.isEmpty() ? candidates : fitting;
    return requests.stream()
        .filter(request -> request.equals(message.sender.received))
        .findFirst()
        .or(() ->
            requests.reversed().stream()
                .filter(request ->
                    message.isAcknowledgment() && request.summary.index() < message.summary.index())
                .max(Comparator.comparingLong(request -> request.summary.index())))
        .or(() ->
            requests.stream()
                .filter(request -> request.summary.index() < message.summary.index())
                .findFirst())
        .or(() ->
            requests.stream()
                .filter(request -> request.summary.term() == message.summary.term())
                .findFirst())
        .or(() -> requests.stream().findFirst());
  }

  private static boolean mayAnswer(Message response, Message request) {
    Summary summary = response.summary;
    return request.from() == response.to
        && (!summary.isOk() || summary.term() == request.summary.term())
        && (summary.answers(request.summary)
            || (summary.kind() == Summary.Kind.APPEND_RESPONSE
                && request.summary.kind() == Summary.Kind.SNAPSHOT_REQUEST));
  }

  /// A heartbeat without a previous entry may overtake other requests, and its answer has no index.
  private static boolean fitsIndex(Summary acknowledgment, Summary request) {
    return request.index() <= acknowledgment.index()
        && (request.index() > 0) == (acknowledgment.index() > 0);
  }
}
