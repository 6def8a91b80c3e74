/// Translates the requests of the line protocol to HTTP, as a system file describes it.
@NullMarked
package dev.labrys.cluster.keyvalue.http;

import org.jspecify.annotations.NullMarked;
