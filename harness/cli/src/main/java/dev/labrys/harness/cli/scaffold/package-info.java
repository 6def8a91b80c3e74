/// `labrys systems new`: creates a system from a template, and connects it to the project around
/// it.
@NullMarked
package dev.labrys.harness.cli.scaffold;

import org.jspecify.annotations.NullMarked;
