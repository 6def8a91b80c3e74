/// A TCP proxy that injects faults on request. The entry point is
/// [dev.labrys.nemesis.toxiproxy.Toxiproxy], and [dev.labrys.nemesis.toxiproxy.toxic.ToxicType]
/// lists the toxics.
@NullMarked
package dev.labrys.nemesis.toxiproxy;

import org.jspecify.annotations.NullMarked;
