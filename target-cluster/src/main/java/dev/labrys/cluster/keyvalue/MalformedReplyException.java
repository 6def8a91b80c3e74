package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.Reply;
import java.io.IOException;

/// Thrown when a node or its gateway violates the client protocol. The outcome of the operation is
/// unknown.
public final class MalformedReplyException extends IOException {
  private static final long serialVersionUID = 1L;

  private final Reply.Form form;

  /// Creates the exception for a reply that does not fit its request.
  public MalformedReplyException(String detail) {
    this(Reply.Form.MISMATCHED, detail);
  }

  /// @param detail the sender and the offending reply
  public MalformedReplyException(Reply.Form form, String detail) {
    super("malformed reply: " + detail);
    this.form = form;
  }

  Reply.Form form() {
    return form;
  }
}
