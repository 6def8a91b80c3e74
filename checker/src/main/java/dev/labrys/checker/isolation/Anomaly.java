package dev.labrys.checker.isolation;

/// A kind of violation. Names with a G are from Adya's thesis, and most others from Elle.
public enum Anomaly {
  GARBAGE_READ("garbage-read", "a read of a value that nobody wrote"),
  G1A("G1a", "a read of an aborted write"),
  G1B("G1b", "a read of a transaction's intermediate state"),
  DUPLICATE_ELEMENTS("duplicate-elements", "an append that took effect twice"),
  INCOMPATIBLE_ORDER("incompatible-order", "a list whose elements have two different orders"),
  INTERNAL("internal", "a read that contradicts its own transaction's writes"),
  FUTURE_READ("future-read", "a read of a write that the reader makes only later"),
  G0("G0", "a cycle of writes"),
  G1C("G1c", "a cycle of writes and of reads that saw them"),
  G_SINGLE("G-single", "a cycle with one missed write"),
  G_NONADJACENT("G-nonadjacent", "a cycle with several missed writes, no two in a row"),
  G2_ITEM("G2-item", "a cycle with two missed writes in a row, as in write skew"),
  CYCLIC_VERSIONS("cyclic-versions", "a register whose values were seen in conflicting orders");

  private final String title;
  private final String description;

  Anomaly(String title, String description) {
    this.title = title;
    this.description = description;
  }

  String description() {
    return description;
  }

  @Override
  public String toString() {
    return title;
  }
}
