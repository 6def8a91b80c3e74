/// Downloads libraries, and caches the results of builds.
@NullMarked
package dev.labrys.system.file.artifacts;

import org.jspecify.annotations.NullMarked;
