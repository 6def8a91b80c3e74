/// Explains a violation by the few events that it depends on.
@NullMarked
package dev.labrys.experiment.story;

import org.jspecify.annotations.NullMarked;
