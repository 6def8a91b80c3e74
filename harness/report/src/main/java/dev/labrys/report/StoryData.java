package dev.labrys.report;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Embeds a [Story] in a page, for `story-view.js` to draw.
final class StoryData {
  static final List<String> SCRIPTS = List.of("story-diagram.js", "story-logs.js", "story-view.js");

  private static final int LIMIT = 2_000;

  private StoryData() {}

  /// Returns the story as text, which the script replaces, followed by its data.
  static String html(String id, Story story) throws IOException {
    return """
    <div class="story" data-story="%s"><pre>%s</pre></div>
    %s\
    """
        .formatted(
            id, Html.escape(StoryText.of(story)), HtmlFile.data(id, json -> write(json, story)));
  }

  private static void write(JsonGenerator json, Story story) throws IOException {
    json.writeStartObject();
    json.writeStringField("title", DisplayText.sentence(story.violation().describe(), LIMIT));
    json.writeStringField("rule", story.rule());
    numbers(json, "indexes", story.indexes());
    texts(json, "notes", story.notes());
    json.writeArrayFieldStart("steps");
    for (Story.Step step : story.steps()) {
      write(json, step);
    }
    json.writeEndArray();
    json.writeArrayFieldStart("messages");
    for (Story.Message message : story.messages()) {
      json.writeStartObject();
      json.writeNumberField("from", message.from());
      json.writeNumberField("to", message.to());
      json.writeNumberField("sent", message.sent());
      json.writeNumberField("received", message.received());
      json.writeStringField("label", DisplayText.text(message.label(), LIMIT));
      json.writeBooleanField("isContext", message.isContext());
      texts(json, "details", message.details());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, Story.Step step) throws IOException {
    json.writeStartObject();
    json.writeNumberField("nanos", step.nanos());
    json.writeNumberField("order", step.order());
    json.writeNumberField("node", step.node());
    json.writeNumberField("omitted", step.omitted());
    json.writeStringField("kind", step.kind().name().toLowerCase(Locale.ROOT));
    json.writeStringField("text", DisplayText.text(step.text(), LIMIT));
    texts(json, "details", step.details());
    json.writeArrayFieldStart("replicas");
    for (Story.Replica replica : step.replicas()) {
      json.writeStartObject();
      json.writeStringField("role", replica.role());
      json.writeNumberField("term", replica.term());
      json.writeNumberField("commit", replica.commit());
      json.writeStringField("text", DisplayText.text(replica.describe(), LIMIT));
      numbers(json, "log", replica.log());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static void numbers(JsonGenerator json, String name, List<Long> values)
      throws IOException {
    json.writeFieldName(name);
    json.writeArray(values.stream().mapToLong(Long::longValue).toArray(), 0, values.size());
  }

  private static void texts(JsonGenerator json, String name, List<String> values)
      throws IOException {
    json.writeArrayFieldStart(name);
    for (String value : values) {
      json.writeString(DisplayText.text(value, LIMIT));
    }
    json.writeEndArray();
  }
}
