/// Runs unmodified Java servers in the simulator, on the operating system in `runtime`.
@NullMarked
package dev.labrys.simulator.jvm;

import org.jspecify.annotations.NullMarked;
