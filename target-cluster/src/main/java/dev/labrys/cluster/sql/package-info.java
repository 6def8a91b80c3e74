/// A client for any database with a JDBC driver.
@NullMarked
package dev.labrys.cluster.sql;

import org.jspecify.annotations.NullMarked;
