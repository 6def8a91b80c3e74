/// A simulated node, with its inputs and outputs. Start with [Node].
@NullMarked
package dev.labrys.sdk.node;

import org.jspecify.annotations.NullMarked;
