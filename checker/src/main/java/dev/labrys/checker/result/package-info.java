/// The results of the checks of a run, its violations and its conclusion.
@NullMarked
package dev.labrys.checker.result;

import org.jspecify.annotations.NullMarked;
