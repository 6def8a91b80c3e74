package dev.labrys.workload.lease;

import dev.labrys.checker.run.review.Clue;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// What the operations on one lease show.
final class LeaseHistory {
  private final List<Operation> operations;
  private final String title;
  private final long lastRenewalNanos;

  /// The first acknowledged attachment of each key.
  private final Map<Value, Operation> attachments = new LinkedHashMap<>();

  /// A successful grant or renewal.
  record Promise(Operation operation, long ttlSeconds) {
    long ttlNanos() {
      return TimeUnit.SECONDS.toNanos(ttlSeconds);
    }

    Clue clue() {
      return new Clue(
          operation, "gave lease %s a TTL of %d s".formatted(operation.key(), ttlSeconds));
    }
  }

  /// @param operations the operations on the lease that may have happened, in the order of their
  ///   calls
  LeaseHistory(List<Operation> operations) {
    this.operations = operations;
    title = "lease " + operations.getFirst().key();
    lastRenewalNanos =
        Stream.concat(calls("grant"), calls("renew"))
            .mapToLong(Operation::returnTime)
            .max()
            .orElse(0);
    answered("attach", true)
        .forEach(attach -> attachments.putIfAbsent(attach.input().field("name"), attach));
  }

  long startNanos() {
    return operations.getFirst().callTime();
  }

  /// Returns when the last attempt to grant or renew the lease ended.
  long lastRenewalNanos() {
    return lastRenewalNanos;
  }

  Stream<Promise> promises() {
    return Stream.concat(
        calls("grant")
            .filter(Operation::isOk)
            .map(grant -> new Promise(grant, grant.output().field("ttl").asLong())),
        calls("renew")
            .filter(renew -> renew.isOk() && !renew.output().equals(Value.of(false)))
            .map(renew -> new Promise(renew, renew.output().asLong())));
  }

  /// Returns the first evidence that the lease no longer exists.
  Optional<Clue> end() {
    return Stream.of(
            answered("revoke", true).map(revoke -> new Clue(revoke, "ended " + title)),
            Stream.concat(answered("revoke", false), answered("attach", false))
                .map(refused -> new Clue(refused, "did not find " + title)),
            calls("read")
                .filter(read ->
                    read.isOk() && read.output().asList().isEmpty() && missingKey(read).isPresent())
                .map(read -> new Clue(read, "found the keys of %s deleted".formatted(title))))
        .flatMap(facts -> facts)
        .min(Comparator.comparingInt(clue -> clue.operation().returnPosition()));
  }

  /// Returns the evidence that the lease still existed.
  List<Clue> signsOfLife() {
    return Stream.concat(
            answered("attach", true).map(this::attached),
            calls("read")
                .filter(read -> read.isOk() && !read.output().asList().isEmpty())
                .map(read ->
                    new Clue(read, "found the keys %s of %s".formatted(read.output(), title))))
        .toList();
  }

  /// If an operation is a read, returns an earlier attachment of a key that it did not find.
  Optional<Clue> missingKey(Operation operation) {
    return attachments.entrySet().stream()
        .filter(entry ->
            operation.function().equals("read")
                && entry.getValue().precedes(operation)
                && !operation.output().asList().contains(entry.getKey()))
        .findFirst()
        .map(entry -> attached(entry.getValue()));
  }

  /// Returns whether a client may have revoked the lease before an operation completed. Client
  /// libraries retry revocations, so even one that did not find the lease counts.
  boolean mayBeRevokedBy(Operation operation) {
    return calls("revoke").anyMatch(revoke -> !operation.precedes(revoke));
  }

  private Clue attached(Operation attach) {
    return new Clue(
        attach, "added the key %s to %s".formatted(attach.input().field("name"), title));
  }

  private Stream<Operation> answered(String function, boolean answer) {
    return calls(function)
        .filter(operation -> operation.isOk() && operation.output().asBoolean() == answer);
  }

  private Stream<Operation> calls(String function) {
    return operations.stream().filter(operation -> operation.function().equals(function));
  }
}
