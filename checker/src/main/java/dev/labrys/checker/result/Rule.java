package dev.labrys.checker.result;

import dev.labrys.history.PublicApi;
import java.util.Optional;

/// A promise that a workload's check holds the system to. Reports explain a violation with it.
///
/// ```java
/// Rule total = Rule.of("wrong total", "A transfer never changes the sum of the balances.");
/// ```
///
/// @param name what a violation is called. Files refer to it with hyphens, as in `wrong-total`
/// @param statement the promise, as a sentence
/// @param headline see [#withHeadline]
@PublicApi
public record Rule(Violation.Kind kind, String name, String statement, Optional<String> headline) {
  public static final Rule LOST_WRITE =
      general(Violation.Kind.LOST_WRITE, "An acknowledged write is never lost.");
  public static final Rule ABORTED_READ =
      general(
          Violation.Kind.ABORTED_READ, "A request that was reported as failed never takes effect.");
  public static final Rule STALE_READ =
      general(
          Violation.Kind.STALE_READ, "A read reflects every write that completed before it began.");
  public static final Rule INCONSISTENT_HISTORY =
      general(
          Violation.Kind.INCONSISTENT_HISTORY,
          "Each operation takes effect once, between its call and its response.");

  public Rule {
    if (!name.matches("[A-Za-z0-9][\\w -]{0,59}")) {
      throw new IllegalArgumentException(
          "the name of a rule must be a few words, such as 'wrong total', not '%s'"
              .formatted(name));
    }
  }

  /// Returns a rule of a workload's own.
  public static Rule of(String name, String statement) {
    return new Rule(Violation.Kind.GUARANTEE, name, statement, Optional.empty());
  }

  /// Returns this rule with the clause that begins the report of a violation, such as `the balances
  /// do not add up`. Without one, the report begins with the name of the rule.
  public Rule withHeadline(String clause) {
    return new Rule(kind, name, statement, Optional.of(clause));
  }

  private static Rule general(Violation.Kind kind, String statement) {
    return new Rule(kind, kind.label(), statement, Optional.empty());
  }
}
