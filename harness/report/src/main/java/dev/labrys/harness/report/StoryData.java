package dev.labrys.harness.report;

import java.util.List;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;

/// Embeds a [Story] in a page, for `story-view.js` to draw.
record StoryData(JsonGenerator json, JsonArrays arrays) {
  static final List<String> SCRIPTS =
      List.of("story-labels.js", "story-diagram.js", "story-logs.js", "story-view.js");

  private static final int LIMIT = 2_000;

  static HtmlFile.Data of(Story story) {
    return HtmlFile.data(json -> new StoryData(json, new JsonArrays(json)).story(story));
  }

  private void story(Story story) {
    json.writeStartObject();
    json.writeStringProperty("title", DisplayText.sentence(story.violation().headline(), LIMIT));
    json.writeStringProperty("rule", story.rule());
    arrays.numbers("indexes", story.indexes(), Long::longValue);
    texts("nodes", story.nodes());
    texts("notes", story.allNotes());
    arrays.objects("steps", story.steps(), this::step);
    arrays.objects("messages", story.messages(), this::message);
    json.writeEndObject();
  }

  private void message(Story.Message message) {
    json.writeNumberProperty("from", message.from());
    json.writeNumberProperty("to", message.to());
    json.writeNumberProperty("sent", message.sent());
    json.writeNumberProperty("received", message.received());
    json.writeStringProperty("label", DisplayText.text(message.label(), LIMIT));
    json.writeBooleanProperty("isContext", message.isContext());
    texts("details", message.details());
  }

  private void step(Story.Step step) {
    json.writeNumberProperty("nanos", step.nanos());
    json.writeNumberProperty("order", step.order());
    json.writeNumberProperty("node", step.node());
    json.writeNumberProperty("omitted", step.omitted());
    json.writeStringProperty("kind", step.kind().name().toLowerCase(Locale.ROOT));
    json.writeStringProperty("text", DisplayText.text(step.text(), LIMIT));
    texts("details", step.details());
    texts("log", step.log());
    arrays.objects("exchanges", step.exchanges(), this::exchange);
    arrays.objects("replicas", step.replicas(), this::replica);
  }

  private void exchange(Story.Exchange exchange) {
    json.writeNumberProperty("node", exchange.node());
    json.writeBooleanProperty("isReply", exchange.isReply());
    json.writeStringProperty("label", DisplayText.text(exchange.label(), LIMIT));
  }

  private void replica(Story.Replica replica) {
    json.writeStringProperty("role", replica.role());
    json.writeNumberProperty("term", replica.term());
    json.writeNumberProperty("commit", replica.commit());
    json.writeNumberProperty("applied", replica.applied());
    json.writeStringProperty("text", DisplayText.text(replica.describe(), LIMIT));
    arrays.numbers("log", replica.log(), Long::longValue);
  }

  private void texts(String name, List<String> values) {
    arrays.values(name, values, value -> json.writeString(DisplayText.text(value, LIMIT)));
  }
}
