/// What process and container clusters share: the lifecycle of their nodes, and clock, disk, file
/// and network faults. Start reading at [dev.labrys.cluster.machine.MachineCluster].
@NullMarked
package dev.labrys.cluster.machine;

import org.jspecify.annotations.NullMarked;
