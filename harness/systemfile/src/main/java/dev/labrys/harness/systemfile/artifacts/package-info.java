/// Downloads libraries, and caches the results of builds.
@NullMarked
package dev.labrys.harness.systemfile.artifacts;

import org.jspecify.annotations.NullMarked;
