/// The embedded proxy, which needs no installation, and can also drop and reorder whole messages.
@NullMarked
package dev.labrys.nemesis.proxy;

import org.jspecify.annotations.NullMarked;
