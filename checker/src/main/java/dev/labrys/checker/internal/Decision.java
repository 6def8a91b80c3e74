package dev.labrys.checker.internal;

/// The decision on one partition, with the procedure that made it and its cost.
///
/// @param established the largest number of required operations in any partial linearization
public record Decision(
    SearchAnswer answer, String procedure, long configurations, int established) {
  public Decision withAnswer(SearchAnswer newAnswer) {
    return new Decision(newAnswer, procedure, configurations, established);
  }
}
