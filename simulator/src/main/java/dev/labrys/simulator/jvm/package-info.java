/// Runs unmodified Java servers in the simulator.
///
/// The simulator needs deterministic step functions, but a server has threads, and blocks on
/// sockets, files and locks. The package [dev.labrys.simulator.jvm.rewrite] therefore rewrites the
/// JDK and the program to call the runtime in `simulator/jvm/runtime` instead of the operating
/// system. [JvmRuntime] builds that runtime, and [JvmProcess] presents each server to the
/// simulator. All nodes share one child JVM, in which each has its own copy of the program's static
/// fields.
///
/// A simulated thread is a continuation, and all of them run on one real thread. Each node has a
/// `Scheduler`, which fires the timers that are due, and otherwise resumes a runnable thread that
/// it chooses with a seeded random generator. That thread runs until it blocks or ends. Each switch
/// costs two microseconds of virtual time.
///
/// Switching only when a thread blocks would hide most races. The rewritten program therefore has
/// preemption points before it enters a monitor, and before selected calls of
/// `java.util.concurrent`. At about one in a hundred of these, the scheduler suspends the thread
/// for a random time, usually less than half a millisecond.
///
/// For example, a thread checks in one `synchronized` block that its node is the leader, and
/// appends an entry in a second one. With some seeds, it is suspended before the second block, and
/// another thread handles a message that deposes the leader in between. The same seed repeats that
/// interleaving. Plain field accesses are not preemption points, so races between them alone are
/// not explored.
@NullMarked
package dev.labrys.simulator.jvm;

import org.jspecify.annotations.NullMarked;
