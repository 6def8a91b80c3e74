/// Runs and hunts tests from Java, in `main` or in any test framework.
@NullMarked
package dev.labrys.harness.api;

import org.jspecify.annotations.NullMarked;
