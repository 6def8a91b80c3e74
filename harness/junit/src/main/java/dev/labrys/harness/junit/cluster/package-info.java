/// A JUnit extension that runs tests against a real cluster.
@NullMarked
package dev.labrys.harness.junit.cluster;

import org.jspecify.annotations.NullMarked;
