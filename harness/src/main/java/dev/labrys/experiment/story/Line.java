package dev.labrys.experiment.story;

import dev.labrys.report.Story;
import org.jspecify.annotations.Nullable;

/// A candidate for a step of a story.
///
/// @param rank the distance from the violation; see [Slice]
/// @param nanos the time in the history
/// @param node the node that acts; 0 if there is no single one
/// @param moment null for a fault, an operation or an observation
record Line(
    int rank, long nanos, int node, Story.Kind kind, String text, @Nullable Moment moment) {}
