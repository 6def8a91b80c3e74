/// Decides which isolation levels a history has, with a certificate or a witness for each.
///
/// [Transactions] holds a history of appends to lists and reads of them. [ListVersionOrder] derives
/// the order of each list, and [DependencyGraph] the constraints that a [Level] puts on the order
/// of the transactions. [OrderSearch] finds such an order, which [OrderVerifier] replays, or the
/// cycles from which [WitnessBuilder] makes a [Witness]. [SequentialRegisterChecker] does the same
/// for registers.
@NullMarked
package dev.labrys.checker.isolation;

import org.jspecify.annotations.NullMarked;
