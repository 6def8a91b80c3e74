/// The settings of a test, such as its request rate, and those that a system file declares for its
/// system.
@NullMarked
package dev.labrys.harness.systemfile.settings;

import org.jspecify.annotations.NullMarked;
