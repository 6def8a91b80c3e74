/// Checks that nodes keep running, and that they can restart.
@NullMarked
package dev.labrys.checker.run.crash;

import org.jspecify.annotations.NullMarked;
