/// The client side of the line protocol, which docs/reference/line-protocol.md describes.
@NullMarked
package dev.labrys.cluster.keyvalue.line;

import org.jspecify.annotations.NullMarked;
