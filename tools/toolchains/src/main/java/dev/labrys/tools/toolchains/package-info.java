/// Linters and unit tests of the Go and Rust code. There is no main code, but a forked compiler
/// warns if the directory of main classes is missing.
@NullMarked
package dev.labrys.tools.toolchains;

import org.jspecify.annotations.NullMarked;
