/// Variants of Raft with one planted bug each, used to measure which bugs the tests detect.
@NullMarked
package dev.labrys.raft.mutant;

import org.jspecify.annotations.NullMarked;
