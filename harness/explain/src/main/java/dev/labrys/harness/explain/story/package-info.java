/// Explains a violation by the few events that it depends on.
@NullMarked
package dev.labrys.harness.explain.story;

import org.jspecify.annotations.NullMarked;
