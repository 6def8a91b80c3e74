/// Monitors the host for stalls, so that they are not blamed on the system under test.
@NullMarked
package dev.labrys.harness.experiment.host;

import org.jspecify.annotations.NullMarked;
