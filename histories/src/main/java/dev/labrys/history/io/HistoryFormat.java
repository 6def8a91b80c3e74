package dev.labrys.history.io;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The supported history file formats. The format of a file is detected from its content.
public enum HistoryFormat {
  /// The native format, with one event per line. See `docs/reference/history-format.md`.
  JSONL("jsonl", ".jsonl"),

  /// Jepsen's format: operation maps in EDN, one per line or all in one vector.
  EDN("edn", ".edn"),

  /// Jepsen's operations in JSON, as elle-cli reads them: in one array, or one per line. This
  /// format can't be written.
  ELLE_JSON("elle-json", ".json"),
  /// The logs of Jepsen's etcd test that come with Porcupine: `INFO jepsen.util - 3 :invoke :read
  /// nil`.
  ETCD_LOG("etcd-log", ".log"),

  /// Porcupine's key-value logs: EDN maps with a `:key`, without times.
  KV_LOG("kv-log", ".txt");

  static final String GZIPPED = ".gz";
  private static final Pattern JSON_START = Pattern.compile("\\{\\s*+\".*", Pattern.DOTALL);
  private static final Pattern ELLE_START =
      Pattern.compile(
          "(\\[\\s*+\\{\\s*+\"|\\{\\s*+\"(index|time|process|type|f|value)\").*", Pattern.DOTALL);
  private static final Pattern KV_LINE =
      Pattern.compile(
          "\\{:process \\d++, :type :\\w++, :f :\\w++, :key [^\\n]*+.*", Pattern.DOTALL);
  private static final Pattern TIMED = Pattern.compile("[^\\n]*:time .*", Pattern.DOTALL);

  private final String title;
  private final String suffix;

  HistoryFormat(String title, String suffix) {
    this.title = title;
    this.suffix = suffix;
  }

  /// Returns the name of this format on the command line.
  public String title() {
    return title;
  }

  /// Returns the writable format implied by a file name's extension, ignoring a `.gz` suffix.
  public static Optional<HistoryFormat> ofName(String fileName) {
    String name = fileName.toLowerCase(Locale.ROOT);
    if (name.endsWith(GZIPPED)) {
      name = name.substring(0, name.length() - GZIPPED.length());
    }
    for (HistoryFormat format : values()) {
      if (name.endsWith(format.suffix) && format != ELLE_JSON) {
        return Optional.of(format);
      }
    }
    return Optional.empty();
  }

  /// Detects the format from the first uncompressed bytes of a file.
  public static Optional<HistoryFormat> ofContent(byte[] start) {
    String text = new String(start, StandardCharsets.ISO_8859_1).stripLeading();
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (ELLE_START.matcher(text).matches()) {
      return Optional.of(ELLE_JSON);
    }
    return switch (text.charAt(0)) {
      case '{' -> Optional.of(ofMap(text));
      case '[', '(', '#', ';' -> Optional.of(EDN);
      case 'I' -> text.startsWith("INFO") ? Optional.of(ETCD_LOG) : Optional.empty();
      default -> Optional.empty();
    };
  }

  private static HistoryFormat ofMap(String text) {
    if (JSON_START.matcher(text).matches()) {
      return JSONL;
    }
    return KV_LINE.matcher(text).matches() && !TIMED.matcher(text).matches() ? KV_LOG : EDN;
  }

  EventSource parser(InputStream in, String source, TornTailPolicy tail) throws IOException {
    return switch (this) {
      case JSONL -> new JsonlParser(in, source, tail);
      case EDN, KV_LOG -> new JepsenParser(new EdnNotation(in, source), source);
      case ELLE_JSON -> new JepsenParser(new JsonNotation(in, source), source);
      case ETCD_LOG -> new EtcdLogParser(in, source);
    };
  }

  EventEncoder encoder() {
    return switch (this) {
      case JSONL -> new JsonlEncoder();
      case EDN -> new EdnEncoder(EdnEncoder.Style.JEPSEN);
      case KV_LOG -> new EdnEncoder(EdnEncoder.Style.KEY_VALUE);
      case ETCD_LOG -> new EtcdLogEncoder();
      case ELLE_JSON ->
          throw new IllegalArgumentException("elle-json can only be read; Elle also reads edn");
    };
  }
}
