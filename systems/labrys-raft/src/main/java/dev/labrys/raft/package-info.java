/// Raft as a pure function from inputs to effects.
///
/// Start reading at [dev.labrys.raft.Replica], [dev.labrys.raft.Input] and
/// [dev.labrys.raft.Effect]. Then read [dev.labrys.raft.Rules], the rules of the paper, and
/// [dev.labrys.raft.Raft], which dispatches to the roles. "§" and "Figure" refer to the extended
/// Raft paper (Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm); "thesis
/// §" refers to Ongaro's thesis.
@NullMarked
package dev.labrys.raft;

import org.jspecify.annotations.NullMarked;
