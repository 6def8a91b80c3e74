package dev.labrys.history.record.node;

import dev.labrys.sdk.node.Output;

/// A message in the network.
///
/// @param number its position among all [Output.Send]s of the simulation, from 1
public record Envelope(long number, int from, Output.Send message) {}
