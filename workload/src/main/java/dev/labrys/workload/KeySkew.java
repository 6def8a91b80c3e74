package dev.labrys.workload;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/// A probability distribution over a number of choices.
public final class KeySkew {

  /// The uniform distribution.
  public static final KeySkew NONE = new KeySkew(0);

  static final double MAX_EXPONENT = 10;

  private static final int MAX_CHOICES = 1 << 12;

  private final double exponent;

  /// The cached cumulative weights, for the largest number of choices seen so far.
  private volatile double[] sums = new double[0];

  private KeySkew(double exponent) {
    this.exponent = exponent;
  }

  /// Returns a Zipfian distribution, in which the n-th choice has weight `1 / n^exponent`.
  public static KeySkew zipf(double exponent) {
    if (!(exponent >= 0) || exponent > MAX_EXPONENT) {
      throw new IllegalArgumentException(
          "exponent must be between 0 and %s, not %s".formatted(MAX_EXPONENT, exponent));
    }
    return new KeySkew(exponent);
  }

  /// Draws a number below `bound`.
  public int draw(int bound, RandomGenerator random) {
    if (exponent == 0) {
      return random.nextInt(bound);
    }
    double[] cumulativeWeights = cumulativeWeights(bound);
    double drawn = random.nextDouble() * cumulativeWeights[bound - 1];
    int index = Arrays.binarySearch(cumulativeWeights, 0, bound, drawn);
    return Math.min(bound - 1, index < 0 ? -index - 1 : index + 1);
  }

  private double[] cumulativeWeights(int bound) {
    double[] cached = sums;
    if (cached.length >= bound) {
      return cached;
    }
    if (bound > MAX_CHOICES) {
      throw new IllegalArgumentException(
          "expected at most %d choices, not %d".formatted(MAX_CHOICES, bound));
    }
    double[] weights = new double[bound];
    double sum = 0;
    for (int i = 0; i < bound; i++) {
      sum += Math.pow(i + 1.0, -exponent);
      weights[i] = sum;
    }
    sums = weights;
    return weights;
  }
}
