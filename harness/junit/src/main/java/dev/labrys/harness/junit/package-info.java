/// JUnit assertions for histories.
@NullMarked
package dev.labrys.harness.junit;

import org.jspecify.annotations.NullMarked;
