/// Limits and request parsing, shared by the API and the toxics.
@NullMarked
package dev.labrys.nemesis.toxiproxy.internal;

import org.jspecify.annotations.NullMarked;
