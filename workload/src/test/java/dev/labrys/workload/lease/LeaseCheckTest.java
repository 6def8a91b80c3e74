package dev.labrys.workload.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.workload.revision.StoreScript;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LeaseCheckTest {
  private static final Value ID = Value.of("x");

  private final StoreScript store = new StoreScript("lease");

  /// Grants a lease of two seconds at time 0, with two keys.
  @BeforeEach
  void grant() {
    store.run.leader("n1", 1);
    store.call("grant", Value.of(2), Outcome.ok(Value.object("id", ID, "ttl", Value.of(2))));
    attach("a", true);
    attach("b", true);
  }

  @Test
  void leaseExpiresAfterItsTtl() {
    read(1, "a b");
    read(3, "a b");
    read(4, "");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void findsEarlyExpiry() {
    read(1, "");

    assertThat(store.findings()).containsExactly("early expiry");
  }

  @Test
  void refusedAttachmentShowsEarlyExpiry() {
    attach("c", false);

    assertThat(store.findings()).containsExactly("early expiry");
  }

  @Test
  void renewalRestartsTtl() {
    renew(1.5, Outcome.ok(Value.of(2)));
    read(3, "");

    assertThat(store.findings()).containsExactly("early expiry");
  }

  @Test
  void unknownRenewalPromisesNothing() {
    renew(1.5, Outcome.unknown());
    read(3, "");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void stalledRenewalCountsFromItsCall() {
    int pending = store.begin("renew", ID);
    store.run.at(5);
    store.end(pending, Outcome.ok(Value.of(2)));
    read(5.2, "");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void stalledReadCountsFromItsReply() {
    int pending = store.begin("read", Value.nil());
    store.run.at(5);
    store.end(pending, Outcome.ok(Value.sequence()));

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void unknownRevocationMayEndLease() {
    store.call("revoke", ID, Outcome.unknown());
    read(1, "");

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void laterRevocationExcusesNothing() {
    read(1, "");
    store.call("revoke", ID, Outcome.unknown());

    assertThat(store.findings()).containsExactly("early expiry");
  }

  @Test
  void pauseMustNotEndLease() {
    store.run.inject("n1", FaultEffect.PAUSES_PROCESS);
    read(1, "");

    assertThat(store.findings()).containsExactly("early expiry");
  }

  @Test
  void revocationDeletesKeys() {
    store.call("revoke", ID, Outcome.ok(Value.of(true)));
    read(1, "a b");

    assertThat(store.findings()).containsExactly("late expiry");
  }

  @Test
  void expiredLeaseDoesNotReturn() {
    read(3, "");
    attach("c", true);

    assertThat(store.findings()).containsExactly("late expiry");
  }

  @Test
  void keysAreDeletedTogether() {
    read(3, "a");

    assertThat(store.findings()).containsExactly("inconsistent history");
  }

  @Test
  void findsLeaseThatNeverExpires() {
    survive(10, 1);

    assertThat(store.findings()).containsExactly("late expiry");
  }

  @Test
  void newLeaderRestartsTtl() {
    store.run.at(5).leader("n1", 2);
    survive(10, 2);

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void unknownRenewalMayRestartTtl() {
    renew(5, Outcome.unknown());
    survive(10, 1);

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void faultMayDelayExpiry() {
    long fault = store.run.inject("n2", FaultEffect.PAUSES_PROCESS);
    store.run.at(5).heal(fault);
    survive(10, 1);

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void hostStallMayDelayExpiry() {
    store.run.at(8).stall(3, 4);
    survive(10, 1);

    assertThat(store.findings()).isEmpty();
  }

  @Test
  void delaysDoNotLast() {
    long fault = store.run.inject("n2", FaultEffect.PAUSES_PROCESS);
    store.run.at(5).heal(fault);
    store.run.leader("n1", 2);
    store.run.at(8).stall(3, 4);
    survive(20, 2);

    assertThat(store.findings()).containsExactly("late expiry");
  }

  /// Ends the run with a read that finds the keys.
  private void survive(double seconds, long term) {
    read(seconds, "a b");
    store.run.leader("n1", term);
    store.run.finish();
  }

  private void attach(String name, boolean exists) {
    store.call(
        "attach", Value.object("id", ID, "name", Value.of(name)), Outcome.ok(Value.of(exists)));
  }

  private void renew(double seconds, Outcome outcome) {
    store.run.at(seconds);
    store.call("renew", ID, outcome);
  }

  private void read(double seconds, String names) {
    store.run.at(seconds);
    store.call("read", Value.nil(), Outcome.ok(StoreScript.list(names, Value::of)));
  }
}
