/// Renders verdicts and runs as text, JSON and self-contained HTML reports.
@NullMarked
package dev.labrys.harness.report;

import org.jspecify.annotations.NullMarked;
