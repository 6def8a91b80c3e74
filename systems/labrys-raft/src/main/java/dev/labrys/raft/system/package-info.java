/// The built-in Raft implementation as a system under test.
@NullMarked
package dev.labrys.raft.system;

import org.jspecify.annotations.NullMarked;
