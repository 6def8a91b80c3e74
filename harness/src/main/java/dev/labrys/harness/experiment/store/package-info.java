/// The folders and files of runs.
@NullMarked
package dev.labrys.harness.experiment.store;

import org.jspecify.annotations.NullMarked;
