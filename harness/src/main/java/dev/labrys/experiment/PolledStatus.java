package dev.labrys.experiment;

import dev.labrys.cluster.NodeId;
import dev.labrys.record.NodeStatus;
import java.util.Optional;

/// The result of polling a node.
///
/// @param nanos the time since the start of the run
/// @param status empty if the node did not respond
public record PolledStatus(long nanos, NodeId node, Optional<NodeStatus> status) {}
