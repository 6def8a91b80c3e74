/// Decides which failures of a node a fault may have caused.
@NullMarked
package dev.labrys.checker.run.excuse;

import org.jspecify.annotations.NullMarked;
