package dev.labrys.history;

/// The outcome of an operation, as observed by the client.
@PublicApi
public sealed interface Outcome {

  /// The operation took effect between its invocation and its completion, and returned `output`.
  record Ok(Value output) implements Outcome {
    private static final Ok NIL = new Ok(Value.nil());
  }

  /// The operation definitely did not take effect, and never will.
  record Failed() implements Outcome {
    private static final Failed FAILED = new Failed();
  }

  /// The operation may take effect at any time after its invocation, or never. This is the outcome
  /// after a lost response, a timeout or a client crash.
  record Unknown() implements Outcome {
    private static final Unknown UNKNOWN = new Unknown();
  }

  static Ok ok(Value output) {
    return output.isNil() ? Ok.NIL : new Ok(output);
  }

  static Failed failed() {
    return Failed.FAILED;
  }

  static Unknown unknown() {
    return Unknown.UNKNOWN;
  }
}
