/// The client side of the line protocol, which docs/guide/test-your-raft.md describes.
@NullMarked
package dev.labrys.keyvalue.line;

import org.jspecify.annotations.NullMarked;
