/// Systems under test that are defined in a YAML file and accessed through a line protocol.
@NullMarked
package dev.labrys.system.file;

import org.jspecify.annotations.NullMarked;
