package dev.labrys.system.raft;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Set;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;

/// Runs a parameterized class concurrently with other classes, and its tests one at a time.
///
/// JUnit does not apply the default mode of classes to parameterized ones, which therefore run one
/// after another. An explicit mode is inherited by the tests, unless the class holds a lock.
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(providers = OwnThread.LockOfClass.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@interface OwnThread {

  /// Provides a lock that no other class uses.
  final class LockOfClass implements ResourceLocksProvider {
    @Override
    public Set<Lock> provideForClass(Class<?> type) {
      return Set.of(new Lock(type.getName()));
    }
  }
}
