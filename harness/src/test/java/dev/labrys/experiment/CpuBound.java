package dev.labrys.experiment;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Marks a test class that computes for many seconds. Such classes run one at a time, from the
/// start, while the other threads run tests that mostly wait for real clusters.
@ResourceLock("cpu")
@Order(0)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface CpuBound {}
