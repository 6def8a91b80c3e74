/// Rewrites the bytecode of the JDK and of a program for the simulated operating system.
@NullMarked
package dev.labrys.sim.jvm.rewrite;

import org.jspecify.annotations.NullMarked;
