/// Performs the audit that ends a run.
@NullMarked
package dev.labrys.harness.experiment.audit;

import org.jspecify.annotations.NullMarked;
