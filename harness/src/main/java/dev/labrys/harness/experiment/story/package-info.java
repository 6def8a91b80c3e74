/// Explains a violation by the few events that it depends on.
@NullMarked
package dev.labrys.harness.experiment.story;

import org.jspecify.annotations.NullMarked;
