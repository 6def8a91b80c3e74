package dev.labrys.sdk.node;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An action of a node, or an [Event] that it reports.
///
/// The simulator never delays an output until a write is durable, unless the node blocks with
/// [Fsync]. Replying too early is one of the bugs that the simulator is designed to find.
// Payloads are passed without copying. Neither side modifies or compares them.
@SuppressWarnings("ArrayRecordComponent")
public sealed interface Output
    permits Event,
        Output.Send,
        Output.Via,
        Output.Close,
        Output.Reply,
        Output.SetTimer,
        Output.CancelTimer,
        Output.Write,
        Output.Sync,
        Output.Fsync,
        Output.Print,
        Output.Probe,
        Output.InjectedError,
        Output.Ran,
        Output.Source,
        Output.Fields,
        Output.Cause,
        Output.Estimate,
        Output.Crash,
        Output.Abort {
  /// Sends a message to another node.
  record Send(int to, byte[] data, Summary summary) implements Output {
    /// Sends a message without a summary.
    public Send(int to, byte[] data) {
      this(to, data, Summary.NONE);
    }
  }

  /// Puts the next [Send] on a connection, which its first message opens. The messages of a
  /// connection arrive in order and at most once, and none arrives after one was lost. The sender
  /// then gets [Input.Closed], and needs a new ID to reconnect.
  record Via(long connection) implements Output {}

  /// Asks for [Input.Closed] when all messages of a connection have arrived.
  record Close(long connection) implements Output {}

  /// Replies to a client or admin request.
  ///
  /// @param leader for [Result#REDIRECT], the node to try next; 0 if it is not known
  /// @param data for [Result#OK], the value of a `get` (`-` if there is none) or `true` or `false`
  ///   for a `cas`; otherwise the reason
  record Reply(long id, Result result, int leader, byte[] data) implements Output {
    /// Reports success, with the value of a `get` (`-` if there is none), `true` or `false` for a
    /// `cas`, and otherwise an empty string.
    public static Reply ok(long id, String value) {
      return new Reply(id, Result.OK, 0, value.getBytes(StandardCharsets.UTF_8));
    }

    /// Reports that the request has not taken effect and never will.
    public static Reply fail(long id, String reason) {
      return new Reply(id, Result.FAIL, 0, reason.getBytes(StandardCharsets.UTF_8));
    }

    /// Like [#fail], because this node is not the leader. `leader` is 0 if it is not known.
    public static Reply redirect(long id, int leader) {
      return new Reply(id, Result.REDIRECT, leader, new byte[0]);
    }

    /// Reports that the request may still take effect. Not replying means the same.
    public static Reply unknown(long id, String reason) {
      return new Reply(id, Result.UNKNOWN, 0, reason.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the data as text.
    public String text() {
      return new String(data, StandardCharsets.UTF_8);
    }
  }

  /// The outcome of a request.
  enum Result {
    /// The request has taken effect.
    OK,
    /// The request has not taken effect and never will.
    FAIL,
    /// Like `FAIL`, but the reason is that this node is not the leader.
    REDIRECT,
    /// The request may have taken effect, or may do so later.
    UNKNOWN
  }

  /// Starts or restarts the one-shot timer `id`.
  record SetTimer(int id, long delayNanos) implements Output {}

  /// Stops the timer `id`, if it is running.
  record CancelTimer(int id) implements Output {}

  /// A change to a file. It survives a crash of the process. A power loss keeps all synced writes,
  /// and an arbitrary prefix of the others.
  sealed interface Write extends Output {
    /// Returns the name of the file, which has no spaces and no `=`.
    String file();
  }

  /// Appends to a file, creating it if needed. A power loss may keep only part of the data.
  record Append(String file, byte[] data) implements Write {}

  /// Replaces a file atomically, like a rename.
  record Replace(String file, byte[] data) implements Write {}

  /// Deletes a file.
  record Delete(String file) implements Write {}

  /// Starts syncing earlier writes. The node keeps running, and receives [Input.Synced].
  ///
  /// @param file the only file that it covers; empty for all
  record Sync(long id, String file) implements Output {
    public Sync(long id) {
      this(id, "");
    }
  }

  /// Syncs earlier writes and blocks, like a call to `fsync`. Later outputs and inputs wait until
  /// the sync completes; if the node crashes first, they are discarded.
  ///
  /// @param file the only file that it covers; empty for all
  record Fsync(String file) implements Output {
    public Fsync() {
      this("");
    }
  }

  /// A line of the node's log.
  record Print(String text) implements Output {}

  /// The faulty condition of a known bug has occurred. This has no effect on the run.
  record Probe(String bug) implements Output {}

  /// The adapter has made a call of its library fail on purpose, which counts as a fault.
  record InjectedError() implements Output {}

  /// The blocks of code that an instrumented build ran in this step. This has no effect on the run.
  ///
  /// @param blocks each as `FUNCTION@FILE:LINE`, separated by spaces
  record Ran(String blocks) implements Output {}

  /// Names the code that causes the following outputs, up to the next [Send] or the end of the
  /// step. A violation among them is reported with it.
  record Source(String location) implements Output {}

  /// Describes the payload of the next [Send], for reports. With [Feature#PROCESS], it lists what a
  /// power loss has undone.
  record Fields(String text) implements Output {}

  /// Attributes the following outputs to a message or client request, for reports. This is for
  /// nodes whose handlers may run in a later step than the one that delivers their input.
  ///
  /// @param input its position among the messages and client requests that the node has received
  ///   since it started, from 1; 0 for none
  record Cause(long input) implements Output {}

  /// An event that the adapter has inferred, and that may be wrong. It helps to explain a
  /// violation, but never causes one.
  record Estimate(Event event) implements Output {}

  /// The node has panicked or failed an assertion.
  record Crash(String reason) implements Output {
    /// Describes an exception and its causes, each with the top of its stack. The frames that led
    /// to [Node#step] are omitted, so that the text does not depend on where the node runs.
    public static Crash of(Throwable failure) {
      return new Crash(
          Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
              .limit(5)
              .map(Crash::describe)
              .collect(Collectors.joining("\tCaused by: ")));
    }

    private static String describe(Throwable cause) {
      return Stream.of(cause.getStackTrace())
          .takeWhile(frame -> !frame.getClassName().equals("dev.labrys.sdk.internal.NodeHost"))
          .limit(8)
          .map(frame -> "\tat " + frame)
          .collect(Collectors.joining("", cause.toString(), ""));
    }
  }

  /// The adapter can't continue, for a reason that is not a bug in the system under test.
  record Abort(String reason) implements Output {}
}
