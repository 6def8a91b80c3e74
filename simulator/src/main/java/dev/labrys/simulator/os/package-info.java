/// The model of Linux on which Java servers and native binaries run. Its classes are also added to
/// the simulated JDK, so they depend only on `java.base`, and never block.
@NullMarked
package dev.labrys.simulator.os;

import org.jspecify.annotations.NullMarked;
