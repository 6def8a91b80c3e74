/// Checks that a system is connected to Labrys correctly, for `labrys systems check`.
@NullMarked
package dev.labrys.harness.engine.preflight;

import org.jspecify.annotations.NullMarked;
