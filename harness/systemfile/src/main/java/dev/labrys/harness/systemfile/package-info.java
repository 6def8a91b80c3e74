/// Systems under test that are defined in a YAML file and accessed through a line protocol.
@NullMarked
package dev.labrys.harness.systemfile;

import org.jspecify.annotations.NullMarked;
