/// Checks that a run has tested something.
@NullMarked
package dev.labrys.checker.run.coverage;

import org.jspecify.annotations.NullMarked;
