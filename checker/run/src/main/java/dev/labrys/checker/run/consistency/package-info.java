/// Checks the operations of clients for linearizability, and names what went wrong.
@NullMarked
package dev.labrys.checker.run.consistency;

import org.jspecify.annotations.NullMarked;
