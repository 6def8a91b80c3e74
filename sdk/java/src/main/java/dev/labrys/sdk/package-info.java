/// Connects a Raft implementation to Labrys.
///
/// - If it has its own threads, sockets and files, see [dev.labrys.sdk.server].
/// - If its caller provides time, messages and storage, implement [dev.labrys.sdk.node.Node], and
///   pass that to [ProtocolServer].
///
/// Either way, [RegressionTests] runs the tests that `labrys keep` has saved.
@NullMarked
package dev.labrys.sdk;

import org.jspecify.annotations.NullMarked;
