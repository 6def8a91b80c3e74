/// A run from beginning to end: a cluster, clients, a nemesis, a folder with all results, and the
/// verdict. Start reading at [dev.labrys.harness.engine.spec.Experiment].
@NullMarked
package dev.labrys.harness.engine;

import org.jspecify.annotations.NullMarked;
