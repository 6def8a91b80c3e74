/// Turns a library with its own threads, sockets and files into a server that Labrys can test, in
/// the simulator or as real processes.
///
/// Let the library replicate a [KeyValues], implement [KeyValues.Replica], and pass that to
/// [LineServer]. An optional [EventFile] lets Labrys compare the logs of the nodes.
@NullMarked
package dev.labrys.sdk.server;

import org.jspecify.annotations.NullMarked;
