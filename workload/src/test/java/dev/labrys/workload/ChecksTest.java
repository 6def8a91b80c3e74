package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.io.ValueJson;
import dev.labrys.history.record.Entry;
import dev.labrys.workload.bank.Bank;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the checks of `bank`, `unique-ids` and `monotonic` on written records.
final class ChecksTest {
  private RunScript run = new RunScript();
  private int process;

  @Test
  void bankKeepsItsTotal() {
    begin("bank");
    perform("read", Value.nil(), ok("{\"a\":-3,\"b\":3}"));
    assertThat(findings("bank")).isEmpty();

    perform("read", Value.nil(), ok("{\"a\":-3}"));
    assertThat(findings("bank")).containsExactly("wrong total");
  }

  @ParameterizedTest
  @CsvSource({"0, false", "3, true", "5, true", "9, false"})
  void finalBalancesIncludeEachSuccessfulTransferAndNoFailedOne(int balance, boolean isValid) {
    begin("bank");
    transfer(3, ok("true"));
    transfer(2, Outcome.unknown());
    transfer(4, Outcome.failed());
    transfer(4, ok("false"));
    perform("read", Value.nil(), ok("{}"));
    run.after(1).phase(Entry.Phase.FINAL_READS);
    perform("read", Value.nil(), ok("{\"a\":-%d,\"b\":%1$d}".formatted(balance)));

    assertThat(findings("bank")).isEqualTo(isValid ? List.of() : List.of("wrong balance"));
  }

  @ParameterizedTest
  @CsvSource({
    "SNAPSHOT_ISOLATION, 3, true",
    "SNAPSHOT_ISOLATION, 0, false",
    "STRICT_SERIALIZABLE, 3, false"
  })
  void oneFinalBalanceMayBeStaleIfTheLevelPermitsThat(Level level, int other, boolean isValid) {
    run = RunScript.checkedBy(Map.of("bank", new Bank().checkAt(level).orElseThrow()));
    transfer(3, ok("true"));
    run.after(1).phase(Entry.Phase.FINAL_READS);
    perform("read", Value.nil(), ok("{}"));
    perform("read", Value.nil(), ok("{\"a\":-%d,\"b\":%1$d}".formatted(other)));

    assertThat(findings("bank")).isEqualTo(isValid ? List.of() : List.of("wrong balance"));
  }

  @Test
  void staleBalanceIncludesNoFailedTransfer() {
    Level level = Level.SNAPSHOT_ISOLATION;
    run = RunScript.checkedBy(Map.of("bank", new Bank().checkAt(level).orElseThrow()));
    transfer(3, Outcome.failed());
    run.after(1).phase(Entry.Phase.FINAL_READS);
    perform("read", Value.nil(), ok("{}"));
    perform("read", Value.nil(), ok("{\"a\":-3,\"b\":3}"));

    assertThat(findings("bank")).containsExactly("wrong balance");
  }

  @Test
  void idsMayComeInAnyOrderButOnlyOnce() {
    begin("unique-ids");
    Stream.of("2", "false", "1", "false").forEach(id -> perform("generate", Value.nil(), ok(id)));
    assertThat(findings("unique-ids")).isEmpty();

    perform("generate", Value.nil(), ok("2"));
    assertThat(findings("unique-ids")).containsExactly("duplicate ID");
  }

  @ParameterizedTest
  @CsvSource({"read, 4, false", "read, 5, true", "increment, 5, false", "increment, 9, true"})
  void valuesNeverGoBack(String function, String result, boolean isValid) {
    begin("monotonic");
    run.clients().invoke(0, "read", Value.of(0), Value.nil());
    perform("increment", Value.nil(), ok("5"));
    // A concurrent read may return the older value.
    run.clients().ok(0, Value.nil());
    perform(function, Value.nil(), ok(result));

    assertThat(findings("monotonic")).hasSize(isValid ? 0 : 1);
  }

  private void begin(String workload) {
    run = RunScript.checkedBy(Workloads.BUILT_IN.named(workload).checks());
  }

  private void transfer(int amount, Outcome outcome) {
    perform(
        "transfer",
        Value.object("from", Value.of("a"), "to", Value.of("b"), "amount", Value.of(amount)),
        outcome);
  }

  private void perform(String function, Value input, Outcome outcome) {
    run.clients().invoke(++process, function, Value.of(0), input);
    run.after(1).clients().complete(process, outcome, Value.MapOf.empty());
  }

  private static Outcome ok(String json) {
    return Outcome.ok(ValueJson.parse(json).orElseThrow());
  }

  private List<String> findings(String workload) {
    assertThat(run.results(workload)).allMatch(result -> result.status() != Status.VACUOUS);
    assertThat(run.results("replies")).isEmpty();
    return CheckResult.violations(run.results(workload)).stream().map(Violation::title).toList();
  }
}
