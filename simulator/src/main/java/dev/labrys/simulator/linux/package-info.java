/// Runs unmodified x86-64 Linux programs on the model in `simulator.os`. Each process is a real
/// one, whose system calls the stub in `simulator/stub` traps.
@NullMarked
package dev.labrys.simulator.linux;

import org.jspecify.annotations.NullMarked;
