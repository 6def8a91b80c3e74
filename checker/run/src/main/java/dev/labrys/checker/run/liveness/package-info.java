/// Checks that the cluster makes progress. `docs/reference/liveness.md` describes the rule.
@NullMarked
package dev.labrys.checker.run.liveness;

import org.jspecify.annotations.NullMarked;
