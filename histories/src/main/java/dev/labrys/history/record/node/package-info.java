/// Observation of what nodes receive, do and report. Simulated and real nodes share it.
@NullMarked
package dev.labrys.history.record.node;

import org.jspecify.annotations.NullMarked;
