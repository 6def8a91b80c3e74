/// Commands that inspect and clean up this machine.
@NullMarked
package dev.labrys.harness.cli.machine;

import org.jspecify.annotations.NullMarked;
