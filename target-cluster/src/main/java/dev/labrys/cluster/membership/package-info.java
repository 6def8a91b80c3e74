/// Membership changes that real and simulated servers have in common.
@NullMarked
package dev.labrys.cluster.membership;

import org.jspecify.annotations.NullMarked;
