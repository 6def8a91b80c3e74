/// The specification of a run: cluster, load and faults.
@NullMarked
package dev.labrys.harness.engine.spec;

import org.jspecify.annotations.NullMarked;
