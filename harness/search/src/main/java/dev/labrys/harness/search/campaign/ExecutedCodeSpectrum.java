package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.Violation;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.ReplicaState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The blocks of code that the nodes of an instrumented run have executed, and in which states.
/// This is the *program spectrum* of fault localization, which [SuspectFunctionFinder] compares
/// between runs.
///
/// A node reports the blocks that it ran in each step. The spectrum follows the node's role, term
/// and commit index through its events, and notes each block twice: by itself, and with the
/// [Context] before that step. For example, the code that answers a read runs in every passing run,
/// so it is no suspect by itself. It stands out once it has run on a leader that has been
/// superseded.
final class ExecutedCodeSpectrum implements Observer {
  private static final int MAX_CHARACTERS = 64 << 20;

  private final Map<Integer, ReplicaState> states = new HashMap<>();
  private final Map<Report, List<Long>> times = new HashMap<>();
  private long latestLeaderTerm;
  private long characters;

  /// The state of a node before a step. Common code is often wrong only in a rare state.
  ///
  /// @param isSettled whether it has committed an entry of its term
  /// @param isSuperseded whether a later term has had a leader
  record Context(Event.Role role, boolean isVoter, boolean isSettled, boolean isSuperseded) {
    /// Returns a phrase such as `a superseded leader before the first commit of its term`.
    String describe() {
      return "a %s%s%s %s the first commit of its term"
          .formatted(
              isSuperseded ? "superseded " : "",
              isVoter ? "" : "non-voting ",
              role.name().toLowerCase(Locale.ROOT).replace('_', '-'),
              isSettled ? "after" : "before");
    }
  }

  /// A block of code, and the state in which it ran.
  ///
  /// @param name the name of the block, as in [Output.Ran]
  /// @param context the state of the node; empty for any state
  record Block(String name, Optional<Context> context) {
    Block inAnyContext() {
      return new Block(name, Optional.empty());
    }

    String function() {
      return name.split("@", 2)[0];
    }

    String position() {
      return name.substring(name.indexOf('@') + 1);
    }
  }

  /// The blocks that a node ran in one step. They are kept unparsed, because most steps run the
  /// same blocks as an earlier one.
  private record Report(int node, Context context, String names) {
    Stream<Block> blocks() {
      return Stream.of(names.split(" ", -1))
          .flatMap(name ->
              Stream.of(new Block(name, Optional.empty()), new Block(name, Optional.of(context))));
    }
  }

  @Override
  public void input(long nanos, int node, Input input) {
    if (input instanceof Input.Start) {
      states.put(node, ReplicaState.INITIAL);
    }
  }

  /// The blocks of a step are reported before its events.
  @Override
  public void output(long nanos, int node, Output output) {
    ReplicaState state = states.getOrDefault(node, ReplicaState.INITIAL);
    if (output instanceof Output.Ran(String names) && characters < MAX_CHARACTERS) {
      Context context =
          new Context(
              state.role(),
              state.hasVoter(node),
              state.hasCommittedInTerm(),
              state.term() < latestLeaderTerm);
      List<Long> earlier =
          times.computeIfAbsent(new Report(node, context, names), _ -> new ArrayList<>());
      characters += earlier.isEmpty() ? names.length() : 1;
      earlier.add(nanos);
    } else if (output instanceof Event event) {
      states.put(node, state.after(event));
      if (event instanceof Event.State next && next.role() == Event.Role.LEADER) {
        latestLeaderTerm = Math.max(latestLeaderTerm, next.term());
      }
    }
  }

  Set<Block> all() {
    return times.keySet().stream().flatMap(Report::blocks).collect(Collectors.toSet());
  }

  /// Returns for each block how long before a violation it last ran on one of the nodes involved.
  Map<Block, Long> before(Violation violation) {
    Map<Block, Long> ages = new HashMap<>();
    times.forEach((report, all) -> {
      if (violation.nodes().isEmpty() || violation.nodes().contains("n" + report.node())) {
        all.reversed().stream()
            .map(nanos -> violation.timeNanos() - nanos)
            .filter(age -> age >= 0)
            .findFirst()
            .ifPresent(age -> report.blocks().forEach(block -> ages.merge(block, age, Math::min)));
      }
    });
    return ages;
  }
}
