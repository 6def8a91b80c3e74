package dev.labrys.checker.isolation;

import dev.labrys.checker.internal.Digraph;
import dev.labrys.checker.internal.IntList;
import dev.labrys.checker.internal.LongIntMap;
import dev.labrys.checker.isolation.Level.Isolation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The constraints that a level puts on the order in which transactions begin and commit.
///
/// - A transaction begins after the commit of those whose elements it read, or appended after. It
///   also does so after the earlier ones of its session, or in real time, if the level says so.
/// - Unless the level is read committed, it begins before the commit of those whose elements it did
///   not see.
///
/// Only snapshot isolation needs a node for each of the two events. For example:
///
/// ```
/// T1: read x = [], append 1 to y
/// T2: read y = [], append 1 to x
/// ```
///
/// Each begins before the other commits. That is a cycle if each transaction is one node, so this
/// write skew has snapshot isolation, but is not serializable.
///
/// Where all of one group precede all of another, the edges pass through an auxiliary node, so that
/// their number is linear.
final class DependencyGraph {
  private static final int NONE = -1;

  private final ListVersionOrder versions;
  private final Transactions history;
  private final Level level;
  private final int[] members;
  private final int[] steps;
  private final int nodesPerTransaction;

  /// The transactions with unread appends to each list that has any, in ascending order.
  private final List<int[]> unreadAppenders = new ArrayList<>();

  /// The number of auxiliary nodes, which come first: two for each list with unread appends, and
  /// one for the end of each transaction.
  private final int auxiliaryNodes;

  /// The constraint that one transaction commits before another begins.
  record Precedence(int first, int second) {
    Precedence reversed() {
      return new Precedence(second, first);
    }
  }

  DependencyGraph(ListVersionOrder versions, ListVersionOrder.Scope scope, Level level) {
    this.versions = versions;
    this.history = versions.history();
    this.level = level;
    this.members = scope.transactions();
    this.steps = scope.steps();
    nodesPerTransaction = level.isolation() == Isolation.SNAPSHOT ? 2 : 1;
    IntList appenders = new IntList();
    for (int i = 0; i < steps.length; i++) {
      int owner = history.owner(steps[i]);
      if (versions.rank(steps[i]) == ListVersionOrder.UNREAD
          && versions.isCommitted(owner)
          && (appenders.size() == 0 || appenders.get(appenders.size() - 1) != owner)) {
        appenders.add(owner);
      }
      if (appenders.size() > 0 && isLastOfList(i)) {
        unreadAppenders.add(appenders.toArray());
        appenders.clear();
      }
    }
    auxiliaryNodes =
        2 * unreadAppenders.size() + (level.order() == Level.Order.REAL_TIME ? members.length : 0);
  }

  private boolean isLastOfList(int index) {
    return index + 1 == steps.length
        || history.list(steps[index]) != history.list(steps[index + 1]);
  }

  /// Returns the groups of transactions that must not overlap, although no edge orders them.
  List<int[]> conflicts() {
    return nodesPerTransaction == 1
        ? List.of()
        : unreadAppenders.stream().filter(group -> group.length > 1).toList();
  }

  /// Sorts the events under some further constraints. The result has `2t` for the beginning of
  /// transaction `t`, and `2t + 1` for its commit.
  Digraph.Sorted sort(List<Precedence> assumed) {
    Digraph.Sorted sorted =
        new Digraph(
                auxiliaryNodes + nodesPerTransaction * members.length,
                edges -> addEdges(edges, assumed))
            .sort();
    IntList events = new IntList();
    for (int node : sorted.nodes()) {
      int offset = node - auxiliaryNodes;
      int transaction = offset < 0 ? NONE : members[offset / nodesPerTransaction];
      if (transaction != NONE && versions.isCommitted(transaction)) {
        events.add(2 * transaction + offset % nodesPerTransaction);
        if (nodesPerTransaction == 1) {
          events.add(2 * transaction + 1);
        }
      }
    }
    return new Digraph.Sorted(events.toArray(), sorted.isCycle());
  }

  private void addEdges(Digraph.Edges edges, List<Precedence> assumed) {
    addDependencies(edges);
    if (nodesPerTransaction == 2) {
      for (int transaction : members) {
        edges.add(begin(transaction), commit(transaction));
      }
    }
    switch (level.order()) {
      case ANY -> {}
      case SESSION -> addSessions(edges);
      case REAL_TIME -> addRealTime(edges);
    }
    assumed.forEach(each -> edges.add(commit(each.first()), begin(each.second())));
  }

  private void addDependencies(Digraph.Edges edges) {
    int appender = NONE;
    IntList readers = new IntList();
    boolean hasUnread = false;
    int unreadLists = 0;
    for (int i = 0; i < steps.length; i++) {
      int step = steps[i];
      int owner = history.owner(step);
      if (versions.isCommitted(owner)) {
        // The edge of a transaction that reads its own later append is a cycle.
        if (appender != NONE && (appender != owner || history.isRead(step))) {
          edges.add(commit(appender), begin(owner));
        }
        if (versions.rank(step) == ListVersionOrder.UNREAD) {
          hasUnread = true;
        } else if (!history.isRead(step)) {
          addMisses(edges, readers, owner);
          readers.clear();
          appender = owner;
        } else if (level.isolation() != Isolation.READ_COMMITTED) {
          readers.add(owner);
        }
      }
      if (isLastOfList(i)) {
        if (hasUnread) {
          addUnreadMisses(edges, readers.toArray(), unreadLists++);
        }
        appender = NONE;
        readers.clear();
        hasUnread = false;
      }
    }
  }

  private void addMisses(Digraph.Edges edges, IntList readers, int appender) {
    for (int i = 0; i < readers.size(); i++) {
      if (readers.get(i) != appender) {
        edges.add(begin(readers.get(i)), commit(appender));
      }
    }
  }

  /// Puts the last readers of a list before its unread appenders, but none before itself.
  private void addUnreadMisses(Digraph.Edges edges, int[] readers, int unreadList) {
    int[] appenders = unreadAppenders.get(unreadList);
    int beforeAll = 2 * unreadList;
    int beforeOthers = beforeAll + 1;
    Arrays.sort(readers);
    for (int reader : readers) {
      edges.add(begin(reader), contains(appenders, reader) ? beforeOthers : beforeAll);
    }
    int previous = NONE;
    for (int appender : appenders) {
      edges.add(beforeAll, commit(appender));
      if (!contains(readers, appender)) {
        edges.add(beforeOthers, commit(appender));
        continue;
      }
      if (previous != NONE) {
        // This is a lost update, so further pairs can't matter.
        edges.add(begin(previous), commit(appender));
        edges.add(begin(appender), commit(previous));
      }
      previous = appender;
    }
  }

  private static boolean contains(int[] sorted, int value) {
    return Arrays.binarySearch(sorted, value) >= 0;
  }

  private void addSessions(Digraph.Edges edges) {
    LongIntMap latest = new LongIntMap();
    for (int transaction : members) {
      int previous = latest.get(history.session(transaction));
      if (previous != LongIntMap.ABSENT) {
        edges.add(commit(previous), begin(transaction));
      }
      if (history.isAcknowledged(transaction)) {
        latest.put(history.session(transaction), transaction);
      }
    }
  }

  /// Chains the ends of the transactions, and puts each call after the last end before it.
  private void addRealTime(Digraph.Edges edges) {
    int firstEnd = 2 * unreadAppenders.size();
    for (int i = 0; i < members.length; i++) {
      if (i > 0) {
        edges.add(firstEnd + i - 1, firstEnd + i);
      }
      if (history.isAcknowledged(members[i])) {
        edges.add(commit(members[i]), firstEnd + i);
      }
      int ended = endedBefore(history.call(members[i]), i);
      if (ended > 0) {
        edges.add(firstEnd + ended - 1, begin(members[i]));
      }
    }
  }

  /// Returns the number of members that ended before a position of the history.
  ///
  /// @param near the member whose call is at that position, and which usually ends soon after it
  private int endedBefore(int position, int near) {
    int low = near;
    int high = history.end(members[near]) < position ? members.length : near;
    for (int distance = 1; low > 0 && history.end(members[low]) >= position; distance *= 2) {
      high = low;
      low = Math.max(0, low - distance);
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (history.end(members[middle]) < position) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private int begin(int transaction) {
    int member =
        members.length == history.size() ? transaction : Arrays.binarySearch(members, transaction);
    return auxiliaryNodes + nodesPerTransaction * member;
  }

  private int commit(int transaction) {
    return begin(transaction) + nodesPerTransaction - 1;
  }
}
