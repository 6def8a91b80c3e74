/// The folders and files of runs.
@NullMarked
package dev.labrys.harness.engine.store;

import org.jspecify.annotations.NullMarked;
