/// Prints verdicts as text, JSON and HTML.
@NullMarked
package dev.labrys.harness.cli.output;

import org.jspecify.annotations.NullMarked;
