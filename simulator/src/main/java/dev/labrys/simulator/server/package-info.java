/// Connects the model of the operating system to the inputs and outputs of a simulated node.
@NullMarked
package dev.labrys.simulator.server;

import org.jspecify.annotations.NullMarked;
