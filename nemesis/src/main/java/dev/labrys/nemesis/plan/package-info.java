/// Plans, which say when faults begin and end, with their notations and their interpreter.
@NullMarked
package dev.labrys.nemesis.plan;

import org.jspecify.annotations.NullMarked;
