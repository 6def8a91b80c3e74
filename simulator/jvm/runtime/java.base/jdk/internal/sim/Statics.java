package jdk.internal.sim;

import java.util.Arrays;

/// The static fields of one class in one process. The rewriter generates a subclass for each class
/// of the program, so that every start is fresh while the compiled code stays warm.
public abstract class Statics {
  private boolean hasBegun;
  private Throwable failure;

  /// The static fields of one process, by the number of their class.
  static final class Table {
    final Object[] initialized;
    private final Statics[] created;

    Table(int classes) {
      initialized = new Object[classes];
      created = new Statics[classes];
    }

    void clear() {
      Arrays.fill(initialized, null);
      Arrays.fill(created, null);
    }
  }

  protected Statics() {}

  /// Runs the static initializers of the class and its supertypes.
  protected abstract void run();

  /// Returns the fields of a class whose initialization has begun, or null.
  public static Statics find(int number) {
    return Machine.current().statics.created[number];
  }

  /// Initializes the class as in JLS §12.4.2, and returns this object.
  public final Object initialize(int number) {
    Task task = Task.current();
    task.machine.statics.created[number] = this;
    Calls.enter(this);
    task.initializers++;
    try {
      if (failure != null) {
        throw (Error)
            new NoClassDefFoundError("Could not initialize " + getClass()).initCause(failure);
      }
      if (!hasBegun) {
        hasBegun = true;
        runOnce();
        task.machine.statics.initialized[number] = this;
      }
      return this;
    } finally {
      task.initializers--;
      Calls.exit(this);
    }
  }

  private void runOnce() {
    try {
      run();
    } catch (Throwable e) {
      failure = e;
      throw e instanceof Error error ? error : new ExceptionInInitializerError(e);
    }
  }
}
