/// Existing clusters, which Labrys did not start. Start reading at
/// [dev.labrys.cluster.existing.ExistingCluster].
@NullMarked
package dev.labrys.cluster.existing;

import org.jspecify.annotations.NullMarked;
