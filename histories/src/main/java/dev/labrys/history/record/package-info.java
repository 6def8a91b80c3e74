/// The record of a run: everything that was observed, and the only input of its checks.
@NullMarked
package dev.labrys.history.record;

import org.jspecify.annotations.NullMarked;
