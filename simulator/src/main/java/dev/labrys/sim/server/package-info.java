/// Connects the model of the operating system to the inputs and outputs of a simulated node.
@NullMarked
package dev.labrys.sim.server;

import org.jspecify.annotations.NullMarked;
