/// Commands that check, generate and convert histories.
@NullMarked
package dev.labrys.harness.cli.history;

import org.jspecify.annotations.NullMarked;
