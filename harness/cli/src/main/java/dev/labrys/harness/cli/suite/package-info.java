/// The commands for suites, and for merging their shards.
@NullMarked
package dev.labrys.harness.cli.suite;

import org.jspecify.annotations.NullMarked;
