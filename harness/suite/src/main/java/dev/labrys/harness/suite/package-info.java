/// Suites: many runs of several systems, compared with those of earlier nights. Start reading at
/// [dev.labrys.harness.suite.NightRunner].
@NullMarked
package dev.labrys.harness.suite;

import org.jspecify.annotations.NullMarked;
