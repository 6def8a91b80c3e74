package jdk.internal.sim;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/// Marks a static method that stands in for the JDK member of the same name. The receiver, if any,
/// is its first parameter, and `Object` matches any reference type. The build fails if there is no
/// such member.
///
/// Hooks are called while the JVM boots, so their classes must not have static initializers.
@Retention(RetentionPolicy.CLASS)
public @interface Hook {
  /// The classes that declare the member.
  String[] value();

  /// The names of the members, if they differ from that of the hook.
  String[] name() default {};

  /// A predicate in the hook's class, which takes a prefix of the arguments. By default, a
  /// replacement applies to all calls from simulated threads.
  String when() default "";

  Kind kind() default Kind.REPLACE;

  /// How a hook is applied.
  enum Kind {
    REPLACE,
    /// Runs before the method, without its receiver.
    BEFORE,
    /// Maps the result of the method.
    RESULT,
    /// Maps the value of a static field, wherever that is read.
    STATIC_FIELD,
    /// Overrides an inherited method.
    OVERRIDE,
    /// Replaces only the calls from the program, so the method may belong to any module.
    CALL
  }
}
