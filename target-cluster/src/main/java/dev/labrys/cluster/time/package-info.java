/// The time of a run, which is real or virtual.
@NullMarked
package dev.labrys.cluster.time;

import org.jspecify.annotations.NullMarked;
