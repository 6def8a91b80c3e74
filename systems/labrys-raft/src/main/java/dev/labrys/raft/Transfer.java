package dev.labrys.raft;

/// A leadership transfer in progress (thesis §3.10).
record Transfer(RequestId request, ServerId target, long deadlineNanos) {}
