/// Reaches the nodes of a server: its gateways, its HTTP proxies, and its leader.
@NullMarked
package dev.labrys.harness.systemfile.access;

import org.jspecify.annotations.NullMarked;
