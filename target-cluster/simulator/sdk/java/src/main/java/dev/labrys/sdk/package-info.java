/// Connects a Raft implementation to Labrys.
@NullMarked
package dev.labrys.sdk;

import org.jspecify.annotations.NullMarked;
