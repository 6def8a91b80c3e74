/// Virtual time: the event queue, clocks and timers.
@NullMarked
package dev.labrys.sim.time;

import org.jspecify.annotations.NullMarked;
