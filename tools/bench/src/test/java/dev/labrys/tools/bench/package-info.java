/// Benchmarks of the checker, of complete runs and of hunts.
@NullMarked
package dev.labrys.tools.bench;

import org.jspecify.annotations.NullMarked;
