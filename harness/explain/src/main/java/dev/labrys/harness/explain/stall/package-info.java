/// Runs the plan of [dev.labrys.nemesis.liveness.SleepStall], and explains what the cluster did.
@NullMarked
package dev.labrys.harness.explain.stall;

import org.jspecify.annotations.NullMarked;
