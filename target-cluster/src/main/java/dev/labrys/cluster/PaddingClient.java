package dev.labrys.cluster;

import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A client that pads the numbers that it writes to registers, and strips them when it reads them
/// back. The system handles large values, while the history keeps small ones.
///
/// The number 7 becomes the text `~7~` followed by random characters, which don't compress. They
/// depend only on that number, so a compare-and-set can name the old value, and a read can verify
/// every character.
///
/// @param sizes returns the length of the values of an action; 0 to leave them as they are
public record PaddingClient(Client client, ToIntFunction<Action> sizes) implements Client {
  /// The models whose values are padded.
  public static final Set<String> MODELS = Set.of("register", "cas-register");

  private static final Pattern START = Pattern.compile("~(-?\\d{1,18})~");

  @Override
  public Reply invoke(Action action, Duration timeout) {
    int size = MODELS.contains(action.model()) ? sizes.applyAsInt(action) : 0;
    if (size == 0) {
      return client.invoke(action, timeout);
    }
    Value input = pad(action.input(), size);
    Reply reply =
        client.invoke(
            new Action(action.model(), action.function(), action.key(), input, action.access()),
            timeout);
    return reply.outcome() instanceof Outcome.Ok(Value.Text(String text)) && isPadded(text)
        ? new Reply(
            Outcome.ok(strip(text, size)),
            reply.remark(),
            reply.form(),
            reply.node(),
            reply.reason())
        : reply;
  }

  /// Returns whether a text begins like a padded number.
  public static boolean isPadded(String text) {
    return START.matcher(text).lookingAt();
  }

  private static Value pad(Value value, int size) {
    return switch (value) {
      case Value.Int(long number) -> Value.of(pad(number, size));
      case Value.Sequence(List<Value> items) ->
          new Value.Sequence(items.stream().map(item -> pad(item, size)).toList());
      default -> value;
    };
  }

  private static String pad(long number, int size) {
    String start = "~" + number + "~";
    int length = Math.max(0, size - start.length());
    byte[] random = new byte[length * 3 / 4 + 3];
    new Seed(number).stream("padding").nextBytes(random);
    return start + Base64.getUrlEncoder().encodeToString(random).substring(0, length);
  }

  /// Returns the number of a padded text. If its padding is damaged, it returns a description
  /// instead, which the checker reports as a value that was never written.
  private static Value strip(String text, int size) {
    Matcher start = START.matcher(text);
    boolean _ = start.lookingAt();
    long number = Long.parseLong(start.group(1));
    String written = pad(number, size);
    int mismatch = Arrays.mismatch(text.toCharArray(), written.toCharArray());
    return mismatch < 0
        ? Value.of(number)
        : Value.of(
            "%d, damaged from byte %d of %d".formatted(number, mismatch + 1, written.length()));
  }

  @Override
  public void close() {
    client.close();
  }
}
