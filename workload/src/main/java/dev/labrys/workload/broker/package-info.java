/// The workloads for message brokers: logs with consumers, and queues with redelivery.
@NullMarked
package dev.labrys.workload.broker;

import org.jspecify.annotations.NullMarked;
