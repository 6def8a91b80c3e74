package dev.labrys.harness.report;

import dev.labrys.checker.result.Violation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The few steps of a run that led to a violation, with the state of all nodes after each.
///
/// Nodes are numbered from 1. Text may come from nodes, and is untrusted.
///
/// @param rule the rule that was violated, as a sentence
/// @param indexes the log indexes that are shown, in ascending order; empty if logs are not known
/// @param steps the steps in order, including the [context][Kind#isContext] around them
/// @param notes further observations, such as the errors that clients got
/// @param background the settings and tactics of the run, which a terminal omits
/// @param hints the functions in which the bug may be, the most likely first
/// @param isWithoutFaults whether no fault was injected before the violation began
public record Story(
    Violation violation,
    String rule,
    List<Long> indexes,
    List<Step> steps,
    List<Message> messages,
    List<String> notes,
    List<String> background,
    List<String> hints,
    List<String> nodes,
    boolean isWithoutFaults) {

  /// Creates a story whose nodes are named n1, n2 and so on.
  public Story(
      Violation violation,
      String rule,
      List<Long> indexes,
      List<Step> steps,
      List<Message> messages,
      List<String> notes,
      List<String> background,
      List<String> hints) {
    this(violation, rule, indexes, steps, messages, notes, background, hints, List.of(), false);
  }

  public Story {
    indexes = List.copyOf(indexes);
    steps = List.copyOf(steps);
    messages = List.copyOf(messages);
    notes = List.copyOf(notes);
  }

  /// The role of a step in the story.
  public enum Kind {
    /// An event that the violation depends on.
    EVENT,
    FAULT,
    /// A part of the cycle in which a cluster is stuck.
    REPEATED,

    /// The step that proves the violation.
    VIOLATION,
    /// Another event near a step.
    CONTEXT,
    /// A line that a node printed near a step.
    OUTPUT;

    /// Returns whether such steps are shown only on request.
    public boolean isContext() {
      return this == CONTEXT || this == OUTPUT;
    }
  }

  /// One step.
  ///
  /// @param order its position among all events of the run, to which messages refer
  /// @param node the node that acts; 0 if there is no single one
  /// @param details source locations and message contents
  /// @param input its position among the inputs of all nodes, from 1; 0 if no node handles one
  /// @param log what the node has logged at that time
  /// @param omitted the number of messages that were delivered since the previous step
  /// @param replicas the state of each node after the step
  /// @param exchanges what passes between clients and nodes in this step
  /// @param origin the earlier step that may have produced the message of this one
  public record Step(
      long nanos,
      long order,
      int node,
      Kind kind,
      String text,
      List<String> details,
      long input,
      List<String> log,
      long omitted,
      List<Replica> replicas,
      List<Exchange> exchanges,
      Optional<Origin> origin) {}

  /// A request of a client, or the reply to it.
  ///
  /// @param node the node at the other end, or 0 if that is not known or there was no reply
  public record Exchange(int node, boolean isReply, String label) {}

  /// The earliest step of a node that can have produced a message. A node may queue a reply, and
  /// send it in a later step.
  public record Origin(int node, long nanos, long input) {}

  /// The state of a node. Numbers are negative if they are not known.
  ///
  /// @param role a role of Raft, `down`, `paused`, or empty if it is not known
  /// @param vote the node that it voted for in its term, or 0 for none
  /// @param voters its configuration; empty unless it differs from the initial one on some node
  /// @param log the term of the entry at each of the story's indexes, [#ABSENT] or [#COMPACTED]
  /// @param polledNanos when the node last reported its role and term, if polling is their only
  ///   source
  public record Replica(
      String role,
      long term,
      int vote,
      long commit,
      long applied,
      long durable,
      long last,
      String voters,
      List<Long> log,
      long polledNanos) {
    public static final long ABSENT = -1;
    public static final long COMPACTED = -2;

    /// A term, an index or a time that the node does not report.
    public static final long UNKNOWN = -1;

    /// Returns a node of which only a poll is known, with `columns` empty places for its log.
    public static Replica polled(String role, long term, int columns, long polledNanos) {
      return new Replica(
          role,
          term,
          (int) UNKNOWN,
          UNKNOWN,
          UNKNOWN,
          UNKNOWN,
          UNKNOWN,
          "",
          Collections.nCopies(columns, ABSENT),
          polledNanos);
    }

    /// Returns everything but the log: `leader, term 2, commit 5`.
    public String describe() {
      return Stream.of(
              Stream.of(role, ifKnown("term ", term))
                      .filter(part -> !part.isEmpty())
                      .collect(Collectors.joining(", "))
                  + (polledNanos < 0 ? "" : " as of " + Seconds.format(polledNanos, 3)),
              vote == 0 ? "no vote" : ifKnown("voted n", vote),
              ifKnown("last ", last),
              durable < last ? ifKnown("durable ", durable) : "",
              ifKnown("commit ", commit),
              ifKnown("applied ", applied),
              voters)
          .filter(part -> !part.isEmpty())
          .collect(Collectors.joining(", "));
    }

    private static String ifKnown(String label, long number) {
      return number < 0 ? "" : label + number;
    }
  }

  /// One delivery of a message.
  ///
  /// @param sent the [order][Step#order] of the event that sent it
  /// @param received the order of the event that received it, [#LOST] or [#IN_FLIGHT]
  /// @param details its times, fields and source location
  /// @param isContext whether it is shown only on request
  public record Message(
      int from,
      int to,
      long sent,
      long received,
      String label,
      List<String> details,
      boolean isContext) {
    public static final long LOST = -1;
    public static final long IN_FLIGHT = -2;
  }

  /// Returns a story without steps, for a violation whose run could not be repeated.
  public static Story of(Violation violation) {
    return new Story(
        violation, "", List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
  }

  /// Returns this story with further notes.
  public Story withNotes(List<String> added) {
    return new Story(
        violation,
        rule,
        indexes,
        steps,
        messages,
        Stream.concat(notes.stream(), added.stream()).toList(),
        background,
        hints,
        nodes,
        isWithoutFaults);
  }

  public Story withHints(List<String> functions) {
    return new Story(
        violation,
        rule,
        indexes,
        steps,
        messages,
        notes,
        background,
        functions,
        nodes,
        isWithoutFaults);
  }

  public Story withNodes(List<String> names) {
    return new Story(
        violation,
        rule,
        indexes,
        steps,
        messages,
        notes,
        background,
        hints,
        names,
        isWithoutFaults);
  }

  /// Returns the name of the node with a number, which counts from 1.
  public String nodeName(int number) {
    return number <= nodes.size() ? nodes.get(number - 1) : "n" + number;
  }

  public List<String> allNotes() {
    return Stream.concat(notes.stream(), background.stream()).toList();
  }

  /// Returns this story without its context, which is most of its size.
  public Story withoutContext() {
    return new Story(
        violation,
        rule,
        indexes,
        steps.stream().filter(step -> !step.kind().isContext()).toList(),
        messages.stream().filter(message -> !message.isContext()).toList(),
        notes,
        background,
        hints,
        nodes,
        isWithoutFaults);
  }
}
