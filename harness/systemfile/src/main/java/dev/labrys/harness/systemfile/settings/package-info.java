/// The table of the settings of a test, such as its request rate.
@NullMarked
package dev.labrys.harness.systemfile.settings;

import org.jspecify.annotations.NullMarked;
