/// The examples of the documentation.
@NullMarked
package dev.labrys.harness.junit.example;

import org.jspecify.annotations.NullMarked;
