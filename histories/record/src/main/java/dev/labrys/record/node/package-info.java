/// What a node receives, does and reports, and the text form of that. Simulated and real nodes
/// share it.
@NullMarked
package dev.labrys.record.node;

import org.jspecify.annotations.NullMarked;
