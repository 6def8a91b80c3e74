package dev.labrys.checker.wgl;

/// The order in which a [BlockSearch] placed operations, and where it placed each.
final class BlockSearchTrail {
  /// The place of an operation: at the head of a new block, in the current block, or right before
  /// the current block.
  enum Place {
    NEW_BLOCK,
    CURRENT_BLOCK,
    BACK
  }

  private final int[] operation;
  private final Place[] place;
  private int size;

  BlockSearchTrail(int capacity) {
    operation = new int[capacity];
    place = new Place[capacity];
  }

  void push(int newOperation, Place newPlace) {
    operation[size] = newOperation;
    place[size] = newPlace;
    size++;
  }

  int pop() {
    return operation[--size];
  }

  int size() {
    return size;
  }

  /// Returns the linearization.
  int[] order() {
    int[] order = new int[size];
    int ordered = 0;
    int[] block = new int[size];
    int blockSize = 0;
    for (int i = 0; i < size; i++) {
      switch (place[i]) {
        case BACK -> order[ordered++] = operation[i];
        case CURRENT_BLOCK -> block[blockSize++] = operation[i];
        case NEW_BLOCK -> {
          System.arraycopy(block, 0, order, ordered, blockSize);
          ordered += blockSize;
          block[0] = operation[i];
          blockSize = 1;
        }
      }
    }
    System.arraycopy(block, 0, order, ordered, blockSize);
    return order;
  }
}
