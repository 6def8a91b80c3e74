/// The scenarios of hunts, and how runs are drawn from them.
@NullMarked
package dev.labrys.harness.search.scenario;

import org.jspecify.annotations.NullMarked;
