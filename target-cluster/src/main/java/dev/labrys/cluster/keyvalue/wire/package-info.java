/// Immutable bytes, and a compact binary encoding of numbers, strings and lists.
@NullMarked
package dev.labrys.cluster.keyvalue.wire;

import org.jspecify.annotations.NullMarked;
