/// The checks of a run. Each is a pure function of its record; start with [Judgment].
@NullMarked
package dev.labrys.checker.run;

import org.jspecify.annotations.NullMarked;
