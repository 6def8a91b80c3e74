/// Decides which failures of a node a fault or the host may have caused.
@NullMarked
package dev.labrys.checker.run.excuse;

import org.jspecify.annotations.NullMarked;
