package dev.labrys.harness.report;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Embeds a [Story] in a page, for `story-view.js` to draw.
record StoryData(JsonGenerator json, JsonArrays arrays) {
  static final List<String> SCRIPTS =
      List.of("story-labels.js", "story-diagram.js", "story-logs.js", "story-view.js");

  private static final int LIMIT = 2_000;

  /// Returns the story as text, which the script replaces, followed by its data.
  static String html(String id, Story story) throws IOException {
    return """
    <div class="story" data-story="%s"><pre>%s</pre></div>
    %s\
    """
        .formatted(
            id,
            Html.escape(StoryText.of(story)),
            HtmlFile.data(id, json -> new StoryData(json, new JsonArrays(json)).story(story)));
  }

  private void story(Story story) throws IOException {
    json.writeStartObject();
    json.writeStringField("title", DisplayText.sentence(story.violation().describe(), LIMIT));
    json.writeStringField("rule", story.rule());
    arrays.numbers("indexes", story.indexes(), Long::longValue);
    texts("nodes", story.nodes());
    texts("notes", story.allNotes());
    arrays.objects("steps", story.steps(), this::step);
    arrays.objects("messages", story.messages(), this::message);
    json.writeEndObject();
  }

  private void message(Story.Message message) throws IOException {
    json.writeNumberField("from", message.from());
    json.writeNumberField("to", message.to());
    json.writeNumberField("sent", message.sent());
    json.writeNumberField("received", message.received());
    json.writeStringField("label", DisplayText.text(message.label(), LIMIT));
    json.writeBooleanField("isContext", message.isContext());
    texts("details", message.details());
  }

  private void step(Story.Step step) throws IOException {
    json.writeNumberField("nanos", step.nanos());
    json.writeNumberField("order", step.order());
    json.writeNumberField("node", step.node());
    json.writeNumberField("omitted", step.omitted());
    json.writeStringField("kind", step.kind().name().toLowerCase(Locale.ROOT));
    json.writeStringField("text", DisplayText.text(step.text(), LIMIT));
    texts("details", step.details());
    texts("log", step.log());
    arrays.objects("exchanges", step.exchanges(), this::exchange);
    arrays.objects("replicas", step.replicas(), this::replica);
  }

  private void exchange(Story.Exchange exchange) throws IOException {
    json.writeNumberField("node", exchange.node());
    json.writeBooleanField("isReply", exchange.isReply());
    json.writeStringField("label", DisplayText.text(exchange.label(), LIMIT));
  }

  private void replica(Story.Replica replica) throws IOException {
    json.writeStringField("role", replica.role());
    json.writeNumberField("term", replica.term());
    json.writeNumberField("commit", replica.commit());
    json.writeNumberField("applied", replica.applied());
    json.writeStringField("text", DisplayText.text(replica.describe(), LIMIT));
    arrays.numbers("log", replica.log(), Long::longValue);
  }

  private void texts(String name, List<String> values) throws IOException {
    arrays.values(name, values, value -> json.writeString(DisplayText.text(value, LIMIT)));
  }
}
