import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Check;
import dev.labrys.checker.run.review.Clue;
import dev.labrys.checker.run.review.Review;
import dev.labrys.cluster.Action;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.workload.Emulation;
import dev.labrys.workload.Generator;
import dev.labrys.workload.KeyPlan;
import dev.labrys.workload.KeyedScript;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Customers compete for seats. Each key is a seat, and its value is the customer who has it.
public class Seats implements Workload, KeyedScript {
  static final Rule KEPT =
      Rule.of("lost seat", "A customer keeps a seat that was confirmed.")
          .withHeadline("a customer lost a seat");

  public String name() {
    return "seats";
  }

  public Generator generator(WorkloadOptions options) {
    return Generator.keyed(KeyPlan.of(3, KeyPlan.ALL, 10), this);
  }

  public Action next(KeyContext seat, RandomGenerator random) {
    return random.nextBoolean()
        ? write("booking", Value.of(seat.key()), Value.of(seat.uniqueValue()))
        : read("lookup", Value.of(seat.key()), Value.nil());
  }

  public List<Action> finalReads(long seat) {
    return List.of(read("lookup", Value.of(seat), Value.nil()));
  }

  public Optional<Emulation> emulation() {
    return Optional.of((action, store) ->
        action.isWrite()
            ? Value.of(store.compareAndSet(action.key(), Value.nil(), action.input()))
            : store.get(action.key()));
  }

  public Check check() {
    return review -> review.byKey().forEach(seat -> check(seat, review));
  }

  static void check(List<Operation> seat, Review review) {
    for (Operation booking : seat) {
      if (booking.isOk() && booking.function().equals("booking") && booking.output().asBoolean()) {
        for (Operation read : seat) {
          if (read.isOk() && read.function().equals("lookup") && booking.precedes(read)) {
            if (!read.output().equals(booking.input())) {
              Clue sold = new Clue(booking, "had confirmed customer " + booking.input());
              review.report(KEPT, new Clue(read, "found the owner " + read.output()), sold);
            }
          }
        }
      }
    }
  }

  public Optional<Check> checkAt(Level level) {
    return Optional.of(level.permitsStaleReads() ? Seats::checkFinalOwners : check());
  }

  static void checkFinalOwners(Review review) {
    for (List<Operation> seat : review.byKey()) {
      check(
          seat.stream()
              .filter(each -> each.function().equals("booking") || review.isFinal(each))
              .toList(),
          review);
    }
  }
}
