/// Terminal output, argument converters and exit codes, shared by all commands.
@NullMarked
package dev.labrys.harness.cli.terminal;

import org.jspecify.annotations.NullMarked;
