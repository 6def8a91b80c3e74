/// Virtual time: the event queue, clocks and timers.
@NullMarked
package dev.labrys.simulator.time;

import org.jspecify.annotations.NullMarked;
