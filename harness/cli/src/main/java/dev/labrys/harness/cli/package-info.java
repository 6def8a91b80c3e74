/// The `labrys` command line. [dev.labrys.harness.cli.Labrys] is the entry point.
@NullMarked
package dev.labrys.harness.cli;

import org.jspecify.annotations.NullMarked;
