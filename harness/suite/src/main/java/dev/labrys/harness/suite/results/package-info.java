/// The results of a hunt, a suite or a test: their file, the merge of shards, the comparison with
/// earlier nights, and the summary. Start reading at [dev.labrys.harness.suite.results.Results].
@NullMarked
package dev.labrys.harness.suite.results;

import org.jspecify.annotations.NullMarked;
