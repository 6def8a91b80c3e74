/// Maps workload actions to operations on a key/value store. The entry points are
/// [dev.labrys.cluster.keyvalue.StoreCall] and [dev.labrys.cluster.keyvalue.KeyValueClient].
@NullMarked
package dev.labrys.cluster.keyvalue;

import org.jspecify.annotations.NullMarked;
