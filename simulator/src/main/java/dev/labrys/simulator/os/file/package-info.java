/// A file system whose state is a function of its journal.
@NullMarked
package dev.labrys.simulator.os.file;

import org.jspecify.annotations.NullMarked;
