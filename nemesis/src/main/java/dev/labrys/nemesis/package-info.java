/// The nemesis, which injects the faults of a plan into a cluster, and heals them. Start reading at
/// [dev.labrys.nemesis.Nemesis].
@NullMarked
package dev.labrys.nemesis;

import org.jspecify.annotations.NullMarked;
