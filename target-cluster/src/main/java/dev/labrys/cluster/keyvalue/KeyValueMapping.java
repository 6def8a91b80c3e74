package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.PaddingClient;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.keyvalue.store.Command;
import dev.labrys.cluster.keyvalue.store.Datum;
import dev.labrys.cluster.keyvalue.store.Query;
import dev.labrys.cluster.keyvalue.store.Store;
import dev.labrys.cluster.keyvalue.store.StoreOperationResult;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.history.Value;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/// Maps actions to get, put and compare-and-set.
///
/// A register is a key. A string, counter or list is a small [Store], serialized into the value of
/// one key. To change it, the client reads it, applies the change and writes it back with
/// compare-and-set, and retries if another client modified it first.
final class KeyValueMapping {
  private static final Pattern UNSAFE = Pattern.compile("[^!-~]|%");

  /// The prefix that distinguishes a string from a number.
  private static final String TEXT_PREFIX = "=";

  /// No client writes a longer value to a register, unless it is padded.
  private static final int MAX_VALUE_LENGTH = 4_096;

  private KeyValueMapping() {}

  static KeyValueStep first(Action action, String keyPrefix) {
    StoreCall call = StoreCall.of(action);
    String key = key(action, keyPrefix);
    return switch (action.model()) {
      case "register", "cas-register" -> register(key, call);
      case "kv", "counter", "append", "kv-append", "list-append", "log" -> object(key, call);
      default ->
          throw new UnsupportedOperationException(
              "a key/value store does not support the model " + action.model());
    };
  }

  static String key(Action action, String prefix) {
    return UNSAFE
        .matcher(prefix + StoreValueTranslator.name(action.model(), action.key()))
        .replaceAll(unsafe -> "%%%x;".formatted(unsafe.group().codePointAt(0)));
  }

  private static KeyValueStep register(String key, StoreCall call) {
    return switch (call.step()) {
      case Query.Get _ ->
          new KeyValueStep.Get(
              key,
              value ->
                  done(
                      call,
                      new StoreOperationResult.Found(
                          value.map(KeyValueMapping::datum).orElse(Datum.nothing()))));
      case Command.Put(_, Datum value) ->
          new KeyValueStep.Put(key, text(value), done(call, new StoreOperationResult.Done()));
      case Command.CompareAndSet(_, Datum expected, Datum replacement) ->
          new KeyValueStep.Cas(
              key,
              expected.isNothing() ? Optional.empty() : Optional.of(text(expected)),
              text(replacement),
              isSwapped -> done(call, new StoreOperationResult.Bool(isSwapped)));
      default -> throw new UnsupportedOperationException("a key does not support " + call.step());
    };
  }

  private static KeyValueStep object(String key, StoreCall call) {
    return new KeyValueStep.Get(
        key,
        before -> {
          Optional<Store> decoded = decode(before);
          if (decoded.isEmpty()) {
            String reason =
                "key %s has the value %s, which no client wrote"
                    .formatted(key, Value.of(before.orElseThrow()).brief());
            return new KeyValueStep.Done(Reply.failed(reason).asMalformed(Reply.Form.CORRUPT));
          }
          Store object = decoded.get();
          StoreOperationResult answer = object.perform(call.step());
          if (call.step() instanceof Query || answer instanceof StoreOperationResult.Refused) {
            return done(call, answer);
          }
          String updated = Base64.getEncoder().encodeToString(object.snapshot().toArray());
          return new KeyValueStep.Cas(
              key,
              before,
              updated,
              isSwapped -> isSwapped ? done(call, answer) : object(key, call));
        });
  }

  private static KeyValueStep done(StoreCall call, StoreOperationResult answer) {
    return new KeyValueStep.Done(call.reply(answer));
  }

  /// Decodes the object in a value, or returns empty if the value is malformed.
  private static Optional<Store> decode(Optional<String> value) {
    Store object = new Store();
    try {
      value.map(Base64.getDecoder()::decode).map(Bytes::copyOf).ifPresent(object::restore);
      return Optional.of(object);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static String text(Datum value) {
    return switch (value) {
      case Datum.Int(long number) -> Long.toString(number);
      // Padding consists of safe characters, and must keep its size.
      case Datum.Text padded
          when PaddingClient.isPadded(padded.text()) && !UNSAFE.matcher(padded.text()).find() ->
          padded.text();
      case Datum.Text(Bytes utf8) ->
          TEXT_PREFIX + Base64.getEncoder().encodeToString(utf8.toArray());
      case Datum.Nothing _ ->
          throw new UnsupportedOperationException("a key can't have an empty value");
    };
  }

  /// Decodes `text`. Malformed text is returned as is, so that the checker reports it as a value
  /// that was never written.
  private static Datum datum(String text) {
    if (text.length() > MAX_VALUE_LENGTH && !PaddingClient.isPadded(text)) {
      return Datum.of(
          "%.40s... (%d characters, hash %08x)".formatted(text, text.length(), text.hashCode()));
    }

    try {
      return text.startsWith(TEXT_PREFIX)
          ? new Datum.Text(
              Bytes.copyOf(Base64.getDecoder().decode(text.substring(TEXT_PREFIX.length()))))
          : Datum.of(Long.parseLong(text));
    } catch (IllegalArgumentException e) {
      return Datum.of(text);
    }
  }
}
