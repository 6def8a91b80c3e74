/// Checks that the cluster makes progress. `docs/reference/checks.md` states the whole rule.
@NullMarked
package dev.labrys.checker.run.liveness;

import org.jspecify.annotations.NullMarked;
