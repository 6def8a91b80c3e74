/// The workload of values that only grow.
@NullMarked
package dev.labrys.workload.monotonic;

import org.jspecify.annotations.NullMarked;
