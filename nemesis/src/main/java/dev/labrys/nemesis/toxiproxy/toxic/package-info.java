/// The toxics, and the pipeline stages that apply them to a byte stream.
@NullMarked
package dev.labrys.nemesis.toxiproxy.toxic;

import org.jspecify.annotations.NullMarked;
