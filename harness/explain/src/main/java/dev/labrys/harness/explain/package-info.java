/// Turns the result of a run into its report, its page and its summary for the terminal.
@NullMarked
package dev.labrys.harness.explain;

import org.jspecify.annotations.NullMarked;
