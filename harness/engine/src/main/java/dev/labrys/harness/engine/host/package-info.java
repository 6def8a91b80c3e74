/// Monitors the host for stalls, so that they are not blamed on the system under test.
@NullMarked
package dev.labrys.harness.engine.host;

import org.jspecify.annotations.NullMarked;
