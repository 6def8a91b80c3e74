package dev.labrys.harness.explain.story;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Story;
import dev.labrys.history.record.RunRecord;
import java.io.IOException;

/// Explains a violation with a story of at most fifteen steps.
///
/// A run has thousands of events, and nearly all of them precede the violation. A story is
/// therefore made in three stages:
///
/// 1. [Facts] reads the record. If the nodes have reported their events, it replays them into
///    [moments][Moment], each of which is one step of one node, with its state before and after.
/// 2. [FactSelector] starts at the moment that proves the violation. A [CausalSlice] follows Raft's
///    dependencies backward from there, and gives each moment a rank that grows with its distance.
///    The lowest ranks are kept, together with the faults that were active at the time.
/// 3. [FactWording] puts the selected facts into English, and [StoryDetails] adds what the diagram
///    needs.
///
/// For example, n1 and n2 both lead term 3. The second election is the proof. Each leader depends
/// on its votes, which shows that n3 has voted for both. Between those two votes, n3 has lost power
/// and restarted without its first vote. The story has these few steps, and none of the heartbeats
/// around them.
///
/// If the nodes report no events, a story consists of the operations that contradict each other,
/// the faults around them, and the leaders that polling has observed.
public final class ViolationStoryBuilder {
  private ViolationStoryBuilder() {}

  /// Returns the story of one of a run's violations.
  public static Story of(RunReport report, RunRecord record, Violation violation)
      throws IOException {
    Facts facts = Facts.of(report, record, violation);
    return new StoryDetails(facts, new FactSelector(facts)).story();
  }
}
