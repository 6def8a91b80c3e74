/// The workload for etcd's leases.
@NullMarked
package dev.labrys.workload.lease;

import org.jspecify.annotations.NullMarked;
