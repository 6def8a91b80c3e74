/// Commands that run clusters: single runs, hunts and suites.
@NullMarked
package dev.labrys.harness.cli.run;

import org.jspecify.annotations.NullMarked;
