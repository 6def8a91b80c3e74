/// Raft's invariants, checked on the events and statuses that nodes report.
@NullMarked
package dev.labrys.checker.run.raft;

import org.jspecify.annotations.NullMarked;
