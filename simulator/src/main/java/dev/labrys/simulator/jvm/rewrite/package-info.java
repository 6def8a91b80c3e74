/// Rewrites the bytecode of the JDK and of a program for the simulated operating system.
@NullMarked
package dev.labrys.simulator.jvm.rewrite;

import org.jspecify.annotations.NullMarked;
