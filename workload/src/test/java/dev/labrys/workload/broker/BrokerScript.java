package dev.labrys.workload.broker;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.RunHistory;
import dev.labrys.workload.Workloads;
import java.util.List;
import java.util.Map;

/// Writes the record of operations on one key, which are a second apart.
final class BrokerScript {
  final RunScript run;
  private final String model;

  BrokerScript(String model) {
    this.model = model;
    this.run = RunScript.checkedBy(Workloads.BUILT_IN.named(model).checks());
  }

  /// Records an operation of a client that uses the node with the same number.
  void perform(int client, String function, Value input, Outcome outcome) {
    run.after(1).clients().invoke(client, function, Value.of(0), input);
    run.clients()
        .complete(
            client, outcome, new Value.MapOf(Map.of(RunHistory.NODE, Value.of("n" + client))));
  }

  void returns(int client, String function, Value output) {
    perform(client, function, Value.nil(), Outcome.ok(output));
  }

  Status status() {
    return run.result(model).status();
  }

  List<String> violations() {
    return CheckResult.violations(run.results(model)).stream().map(Violation::describe).toList();
  }
}
