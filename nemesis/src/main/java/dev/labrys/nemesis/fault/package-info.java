/// The kinds of faults, their options and targets, and the state of a cluster that they ask for.
/// Start reading at [dev.labrys.nemesis.fault.Fault].
@NullMarked
package dev.labrys.nemesis.fault;

import org.jspecify.annotations.NullMarked;
