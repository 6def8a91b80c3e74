/// The ready-made plans that test whether a cluster stays available.
@NullMarked
package dev.labrys.nemesis.liveness;

import org.jspecify.annotations.NullMarked;
