/// Checks that a system is connected to Labrys correctly, for `labrys systems check`.
@NullMarked
package dev.labrys.harness.experiment.preflight;

import org.jspecify.annotations.NullMarked;
