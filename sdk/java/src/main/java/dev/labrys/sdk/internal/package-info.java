/// The implementation of the simulator protocol, which Labrys shares. It is not part of the API,
/// and may change in any release.
@NullMarked
package dev.labrys.sdk.internal;

import org.jspecify.annotations.NullMarked;
