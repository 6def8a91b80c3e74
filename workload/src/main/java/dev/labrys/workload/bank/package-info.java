/// The workload of transfers between accounts.
@NullMarked
package dev.labrys.workload.bank;

import org.jspecify.annotations.NullMarked;
