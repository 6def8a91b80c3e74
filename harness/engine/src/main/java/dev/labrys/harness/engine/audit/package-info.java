/// Performs the audit that ends a run.
@NullMarked
package dev.labrys.harness.engine.audit;

import org.jspecify.annotations.NullMarked;
