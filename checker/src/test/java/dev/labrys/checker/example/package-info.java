/// The Java examples of README.md and docs, as tests. They are outside the checker's package, so
/// they can only use its public API.
@NullMarked
package dev.labrys.checker.example;

import org.jspecify.annotations.NullMarked;
