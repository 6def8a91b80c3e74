/// Downloads libraries, runs builds, and caches their results.
@NullMarked
package dev.labrys.harness.systemfile.artifacts;

import org.jspecify.annotations.NullMarked;
