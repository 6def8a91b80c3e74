package dev.labrys.cluster.config;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Parses one YAML document of limited size and depth. Anchors, aliases and tags are rejected, so a
/// document cannot expand beyond its file size.
public final class YamlReader {

  /// The maximum length of a document, in characters.
  public static final int MAX_CHARS = 1_000_000;

  /// The maximum depth of nesting.
  public static final int MAX_DEPTH = 50;

  private final Iterator<Event> events;

  private YamlReader(Iterator<Event> events) {
    this.events = events;
  }

  /// Parses `text`.
  ///
  /// @throws InvalidInputException if it is invalid; the message includes the line number
  public static Yaml read(String text) {
    if (text.length() > MAX_CHARS) {
      throw new InvalidInputException(
          "the document has %d characters; the maximum is %d".formatted(text.length(), MAX_CHARS));
    }
    LoadSettings settings = LoadSettings.builder().setCodePointLimit(MAX_CHARS + 1).build();
    try {
      return new YamlReader(new Parse(settings).parseString(text).iterator()).readDocument();
    } catch (MarkedYamlEngineException e) {
      throw new InvalidInputException(
          "line %d: not valid YAML: %s; a value that begins with { or * needs quotes"
              .formatted(e.getProblemMark().map(YamlReader::line).orElse(1), e.getProblem()),
          e);
    } catch (YamlEngineException e) {
      throw new InvalidInputException("not valid YAML: " + e.getMessage(), e);
    }
  }

  private static int line(Mark mark) {
    return mark.getLine() + 1;
  }

  private static int line(Event event) {
    return event.getStartMark().map(YamlReader::line).orElse(1);
  }

  private Yaml readDocument() {
    Event first = events.next();
    while (first.getEventId() == Event.ID.StreamStart
        || first.getEventId() == Event.ID.DocumentStart) {
      first = events.next();
    }
    if (first.getEventId() == Event.ID.StreamEnd) {
      throw Yaml.error(1, "the document is empty");
    }
    Yaml root = readNode(first, MAX_DEPTH);
    while (events.hasNext()) {
      Event rest = events.next();
      if (rest.getEventId() == Event.ID.DocumentStart) {
        throw Yaml.error(line(rest), "multiple documents are not supported");
      }
    }
    return root;
  }

  private Yaml readNode(Event start, int depth) {
    int line = line(start);
    if (depth == 0) {
      throw Yaml.error(line, "there are more than %d levels of nesting".formatted(MAX_DEPTH));
    }
    if (start instanceof NodeEvent nodeEvent && nodeEvent.getAnchor().isPresent()) {
      throw Yaml.error(line, "anchors and aliases (& and *) are not supported");
    }
    if (start instanceof CollectionStartEvent collection && collection.getTag().isPresent()) {
      throw unsupportedTag(line, collection.getTag().get());
    }
    return switch (start.getEventId()) {
      case Scalar -> readScalar(start);
      case SequenceStart -> readSequence(line, depth);
      case MappingStart -> readMapping(line, depth);
      default -> throw new IllegalStateException(start.toString());
    };
  }

  private static Yaml.Scalar readScalar(Event event) {
    if (event instanceof ScalarEvent scalar) {
      if (scalar.getTag().isPresent()) {
        throw unsupportedTag(line(event), scalar.getTag().get());
      }
      if (scalar.getValue().indexOf('\0') >= 0) {
        throw Yaml.error(line(event), "a value must not contain the character NUL");
      }
      return new Yaml.Scalar(line(event), scalar.getValue());
    }
    throw Yaml.error(line(event), "expected a scalar key");
  }

  private static InvalidInputException unsupportedTag(int line, String tag) {
    return Yaml.error(line, "tags (%s) are not supported".formatted(tag));
  }

  private Yaml readSequence(int line, int depth) {
    List<Yaml> items = new ArrayList<>();
    for (Event next = events.next();
        next.getEventId() != Event.ID.SequenceEnd;
        next = events.next()) {
      items.add(readNode(next, depth - 1));
    }
    return new Yaml.Sequence(line, items);
  }

  private Yaml readMapping(int line, int depth) {
    Map<String, Yaml> fields = new LinkedHashMap<>();
    for (Event next = events.next();
        next.getEventId() != Event.ID.MappingEnd;
        next = events.next()) {
      Yaml.Scalar name = readScalar(next);
      if (fields.put(name.text(), readNode(events.next(), depth - 1)) != null) {
        throw name.error("duplicate key %s".formatted(name.text()));
      }
    }
    return new Yaml.Mapping(line, fields);
  }
}
