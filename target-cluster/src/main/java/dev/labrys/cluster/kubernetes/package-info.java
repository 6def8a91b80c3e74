/// The pods of an existing cluster, and the Jobs that run shards. Start reading at
/// [dev.labrys.cluster.kubernetes.Pods].
@NullMarked
package dev.labrys.cluster.kubernetes;

import org.jspecify.annotations.NullMarked;
