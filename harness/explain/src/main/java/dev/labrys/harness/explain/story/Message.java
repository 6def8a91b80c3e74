package dev.labrys.harness.explain.story;

import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import org.jspecify.annotations.Nullable;

/// A message between two nodes. [ReplayedExecution] fills it in.
final class Message {
  final Moment sender;
  final long sentNanos;
  final int to;
  final Summary summary;

  /// What the adapter has said about the payload, and about the code that sent it.
  final String fields;

  final String source;

  /// The first delivery.
  @Nullable Moment receiver;

  /// The request that this message responds to. This is inferred from kinds, terms and indexes.
  @Nullable Message request;

  /// Whether this message can respond to no other than that request.
  boolean isRequestCertain;

  /// The earliest moment that can have produced this message, which may precede its sending.
  Moment origin;

  @Nullable Message response;
  boolean isDropped;

  Message(Moment sender, long sentNanos, Output.Send send, String fields, String source) {
    this.sender = sender;
    this.origin = sender;
    this.sentNanos = sentNanos;
    this.to = send.to();
    this.summary = send.summary();
    this.fields = fields;
    this.source = source;
  }

  int from() {
    return sender.node;
  }

  /// Returns whether the network has dropped the message, and no duplicate of it has arrived.
  boolean isLost() {
    return isDropped && receiver == null;
  }

  boolean isAcknowledgment() {
    return summary.kind() == Summary.Kind.APPEND_RESPONSE && summary.isOk();
  }
}
