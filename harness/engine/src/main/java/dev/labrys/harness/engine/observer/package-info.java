/// Observers of a cluster and of its nodes, which add what they see to the record of a run.
@NullMarked
package dev.labrys.harness.engine.observer;

import org.jspecify.annotations.NullMarked;
