/// The interface between the simulator and the [dev.labrys.sdk.node.Node]s of a run.
@NullMarked
package dev.labrys.simulator.api;

import org.jspecify.annotations.NullMarked;
