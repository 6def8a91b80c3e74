/// A run from beginning to end: a cluster, clients, a nemesis, a folder with all results, and the
/// verdict. Start reading at [dev.labrys.harness.experiment.spec.Experiment].
@NullMarked
package dev.labrys.harness.experiment;

import org.jspecify.annotations.NullMarked;
