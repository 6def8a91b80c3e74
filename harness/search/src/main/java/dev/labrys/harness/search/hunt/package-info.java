/// The campaigns of a single system: hunts, tests of a fix, and the calibration of regression
/// tests.
@NullMarked
package dev.labrys.harness.search.hunt;

import org.jspecify.annotations.NullMarked;
