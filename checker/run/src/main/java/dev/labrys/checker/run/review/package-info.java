/// The check of a workload: its interface, and how it is run without trusting it.
@NullMarked
package dev.labrys.checker.run.review;

import org.jspecify.annotations.NullMarked;
