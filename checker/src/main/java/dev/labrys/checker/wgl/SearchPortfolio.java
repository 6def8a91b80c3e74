package dev.labrys.checker.wgl;

import dev.labrys.checker.internal.Decision;
import dev.labrys.checker.internal.SearchAnswer;
import dev.labrys.checker.internal.SearchLimits;
import java.util.ArrayList;
import java.util.List;

/// Runs several searches on one partition in turn until one of them decides it.
///
/// The searches share a thread, and the time slice doubles each round. With n searches, the total
/// cost is therefore at most 2n times that of the fastest, and a given history is always decided by
/// the same search. Parallelism comes from checking several partitions at once.
public final class SearchPortfolio {
  private static final long FIRST_SLICE = 2048;
  private static final long MAX_SLICE = 1 << 15;

  private final List<Search> searches;
  private final SearchLimits limits;
  private final List<Search> running;
  private long slice = FIRST_SLICE;
  private long stepsUsed;

  public SearchPortfolio(List<Search> searches, SearchLimits limits) {
    this.searches = searches;
    this.limits = limits;
    this.running = new ArrayList<>(searches);
  }

  /// Returns the result, or [SearchAnswer.Undecided] after about `max` configurations in each
  /// search. A later call resumes the searches.
  public Decision run(long max) {
    String reason = "no search applies";
    while (!running.isEmpty()) {
      if (stepsUsed >= max) {
        return decision(SearchAnswer.Undecided.INSTANCE, running.get(0));
      }
      for (Search search : List.copyOf(running)) {
        for (long done = 0; done < slice; done += MAX_SLICE) {
          SearchAnswer answer = search.advance(Math.min(slice, MAX_SLICE));
          switch (answer) {
            case SearchAnswer.Undecided undecided -> {
              if (limits.isReached()) {
                return decision(new SearchAnswer.Aborted(limits.reason()), search);
              }
            }
            case SearchAnswer.Aborted aborted -> {
              reason = aborted.reason();
              running.remove(search);
              done = slice;
            }
            case SearchAnswer.Linearizable found -> {
              return decision(found, search);
            }
            case SearchAnswer.Contradiction found -> {
              return decision(found, search);
            }
          }
        }
      }
      stepsUsed += slice;
      slice *= 2;
    }
    return decision(new SearchAnswer.Aborted(reason), searches.get(0));
  }

  private Decision decision(SearchAnswer answer, Search winner) {
    long configurations = 0;
    int established = 0;
    for (Search search : searches) {
      configurations += search.configurations();
      established = Math.max(established, search.established());
    }
    return new Decision(answer, winner.name(), configurations, established);
  }
}
