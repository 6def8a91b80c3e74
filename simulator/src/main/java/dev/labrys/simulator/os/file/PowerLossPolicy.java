package dev.labrys.simulator.os.file;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Decides which changes to a simulated file system survive a power loss.
///
/// A server that omits a sync works until the power fails, and what it then loses depends on the
/// file system. A [Volume] therefore records each write, rename and sync as a [Change] in a
/// journal, from which its state can be rebuilt. A kill keeps the whole journal, as the page cache
/// would. After a power loss, [#survivors] filters it in two passes:
///
/// 1. A backward pass marks the changes that must be durable, mainly because a completed sync
///    covers them. On ext4, changes also become durable with age.
/// 2. A forward pass loses the other changes at random. Changes that reach the disk in order form a
///    *sequence*, and once one is lost, so are the later ones that are not marked. The loss rate is
///    drawn each time, so that some power losses undo all unmarked changes, and others only a few.
///
/// For example, a server writes `state.tmp`, syncs it, and renames it to `state`, but does not sync
/// the directory. The data is durable, but the rename may be lost in both models. If the server
/// then calls `fsync` on an unrelated file, [#EXT4] keeps the rename, because that commits all
/// earlier metadata. [#POSIX] may still lose it.
///
/// This model applies to Java servers and binaries. Nodes that are step functions use the simpler
/// model of `SimDisk`.
public enum PowerLossPolicy {
  /// The model of ext4 with default options. Changes of metadata survive in order, and any sync
  /// commits them all, except an `fdatasync` of blocks that were only overwritten. Each file keeps
  /// a prefix of its unsynced writes, and a page that a committed truncation has cut in two.
  EXT4,

  /// A sync covers one file or directory. Each directory, and each page of a file, keeps a prefix
  /// of its unsynced changes.
  POSIX;

  private static final int[] LOSS_PERCENTAGES = {100, 100, 30, 3};
  private static final int TORN_PERCENTAGE = 75;

  /// The age at which unsynced data is durable. Linux writes back data that is 30 seconds old, and
  /// looks for such data every five seconds.
  private static final long WRITEBACK_MILLIS = 35_000;

  /// ext4 commits its journal at this interval.
  private static final long COMMIT_MILLIS = 5_000;

  private static final Sequence METADATA = new Sequence(Change.ALL);

  /// Changes that reach the disk in order, so that none survives after one is lost.
  private record Sequence(int inode, long page) {
    Sequence(int inode) {
      this(inode, -1);
    }

    static Sequence pageAt(int inode, long position) {
      return new Sequence(inode, position / Inode.PAGE_BYTES);
    }
  }

  /// Returns the journal after a power loss.
  public List<Change> survivors(List<Change> journal, RandomGenerator random) {
    BitSet durable = durable(journal);
    int lossPercentage = LOSS_PERCENTAGES[random.nextInt(LOSS_PERCENTAGES.length)];
    Set<Sequence> broken = new HashSet<>();
    int torn = tornPage(journal, random);
    List<Change> survivors = new ArrayList<>();
    for (int i = 0; i < journal.size(); i++) {
      Change change = journal.get(i);
      if (durable.get(i)
          || (Collections.disjoint(broken, sequences(change))
              && !broken.contains(new Sequence(change.inode()))
              && (torn < 0 ? random.nextInt(100) >= lossPercentage : i < torn))) {
        survivors.add(change);
      } else {
        broken.addAll(sequences(change));
      }
    }
    survivors.removeIf(Change.Sync.class::isInstance);
    survivors.add(new Change.Sync(Change.ALL, survivors.size(), false));
    return survivors;
  }

  /// If the journal ends with a write of several pages, often draws the first of them to lose, and
  /// otherwise returns -1. Independent losses would rarely keep all that precedes such a write.
  private static int tornPage(List<Change> journal, RandomGenerator random) {

    int end = journal.size() - 1;
    int first = end;
    while (first > 0 && endsWrite(journal, end) && journal.get(first - 1) instanceof Change.Write) {
      first--;
    }
    return end - first > 1 && random.nextInt(100) < TORN_PERCENTAGE
        ? first + 1 + random.nextInt(end - first - 1)
        : -1;
  }

  private BitSet durable(List<Change> journal) {
    BitSet durable = new BitSet();
    BitSet synced = new BitSet();
    long nowMillis = lastWriteMillis(journal);
    boolean precedesCommit = false;
    Set<Sequence> cutPages = new HashSet<>();
    // The syncs that have ended, but not begun, as the journal is read backwards.
    Deque<Change.Sync> running = new ArrayDeque<>();
    for (int i = journal.size() - 1; i >= 0; i--) {
      Change change = journal.get(i);
      if (this == EXT4 && change instanceof Change.Touch touch && endsWrite(journal, i)) {
        precedesCommit |= touch.millis() < nowMillis - COMMIT_MILLIS;
        if (touch.millis() < nowMillis - WRITEBACK_MILLIS) {
          synced.set(Change.ALL);
        }
      }
      if (change instanceof Change.Sync sync) {
        running.add(sync);
      }
      while (!running.isEmpty() && running.element().covered() > i) {
        precedesCommit |= !running.element().isDataOnly();
        synced.set(running.remove().inode());
      }
      boolean isCommitted = precedesCommit && sequences(change).contains(METADATA);
      if (isCommitted && change instanceof Change.Replace) {
        synced.set(change.inode());
      }
      if (isCommitted
          && change instanceof Change.Resize resize
          && resize.size() % Inode.PAGE_BYTES != 0) {
        cutPages.add(Sequence.pageAt(resize.inode(), resize.size()));
      }
      // A durable rename needs the earlier changes of both its directories.
      if (change instanceof Change.Rename rename
          && (synced.get(rename.inode()) || synced.get(rename.from().inode()))) {
        synced.set(rename.inode());
        synced.set(rename.from().inode());
      }
      durable.set(
          i,
          isCommitted
              || synced.get(Change.ALL)
              || synced.get(change.inode())
              || (change instanceof Change.Write write
                  && cutPages.contains(Sequence.pageAt(write.inode(), write.position()))));
    }
    return durable;
  }

  /// Returns whether a change sets the time of a write. A program may set any other time itself.
  private static boolean endsWrite(List<Change> journal, int index) {
    return index > 0
        && journal.get(index) instanceof Change.Touch
        && journal.get(index - 1) instanceof Change.Write;
  }

  private static long lastWriteMillis(List<Change> journal) {
    for (int i = journal.size() - 1; i > 0; i--) {
      if (journal.get(i) instanceof Change.Touch touch && endsWrite(journal, i)) {
        return touch.millis();
      }
    }
    return 0;
  }

  private List<Sequence> sequences(Change change) {
    Sequence own = new Sequence(change.inode());
    return switch (change) {
      case Change.Write write ->
          List.of(this == EXT4 ? own : Sequence.pageAt(write.inode(), write.position()));
      case Change.Rename rename ->
          this == EXT4 ? List.of(METADATA) : List.of(own, new Sequence(rename.from().inode()));
      case Change.Link _, Change.Unlink _, Change.Resize _, Change.Replace _ ->
          this == EXT4 ? List.of(METADATA, own) : List.of(own);
      case Change.Touch _, Change.Sync _ -> List.of();
    };
  }
}
