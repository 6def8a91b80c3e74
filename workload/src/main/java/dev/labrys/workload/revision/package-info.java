/// The workloads for etcd's revisions and watches, whose checks share one log of changes.
@NullMarked
package dev.labrys.workload.revision;

import org.jspecify.annotations.NullMarked;
