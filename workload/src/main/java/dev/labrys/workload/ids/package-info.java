/// The workload of unique IDs.
@NullMarked
package dev.labrys.workload.ids;

import org.jspecify.annotations.NullMarked;
