package dev.labrys.nemesis.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;

/// Generates the schema of plans from the tables of the parser, and checks that the two agree.
final class PlanSchemaTest {
  private static final Path FILE = Path.of("../docs/plan.schema.json");
  private static final String TIME = "[0-9]+(ns|us|ms|s|m|h)";
  private static final String RANGE = TIME + "([.][.]" + TIME + ")?";

  @Test
  void publishedSchemaIsCurrent() throws IOException {
    String text =
        new ObjectMapper()
                .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .withDefaultPrettyPrinter()
                .writeValueAsString(schema())
            + "\n";
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(FILE, text);
    }

    assertThat(FILE).as("the schema is stale: run `make generate`").hasContent(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plan: [{wait: 1s}]",
        "plan: auto:kill,pause",
        "plan: [{wait: 1s..2s, at: 3s, repeat: 3, every: 5s, quiet: 1s..2s, until: 9s}]",
        "plan: [{fault: \"kill:target=one\", for: rest-of-plan, when: uncommitted=3, within: 10s}]",
        "plan: [{fault: \"cut:links=n2>n1\", for: 1s..2s, during: [{steps: [{wait: 1s}]}]}]",
        "plan: [{mix: [{weight: 3, wait: 1s}, {together: [{wait: 2s}]}]}]",
        "plan: [{faults: \"kill,pause\", for: 1s, when: election}]\nend: {quiet: 3s}",
        "plan: [{wait: 1s}]\nend: {quiet: until-recovered}",
        "plan: [{wait: 1s}]\nend: {at: 9s, permanent: [\"kill:target=n1\", \"kill:target=n2\"]}",
        "plan: [{wait: 1s}]\nend: {permanent: \"kill:target=n1\"}"
      })
  void acceptsValidPlans(String yaml) {
    assertThat(Plan.parse(yaml).steps()).isNotEmpty();
    assertThat(errors(yaml)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "plan: []",
        "end: {at: 3s}",
        "plan: [{wait: 1s}]\nfinish: 3s",
        "plan: [{fault: \"murder:target=one\", for: 1s}]",
        "plan: [{wait: soon}]",
        "plan: [{wait: 1s, fault: \"kill:target=one\"}]",
        "plan: [{wait: 1s, for: 2s}]",
        "plan: [{wait: 1s, when: election=2}]",
        "plan: [{wait: 1s, repeat: often}]",
        "plan: [{wait: 1s, repeat: 100001}]",
        "plan: [{faults: kill}]",
        "plan: [{steps: [1s]}]",
        "plan: [{wait: 1s}]\nend: {permanent: []}",
        "plan: [{wait: 1s}]\nend: {until: 1s}"
      })
  void parserRejectsWhatSchemaRejects(String yaml) {
    assertThat(errors(yaml)).isNotEmpty();
    assertThatIllegalArgumentException().isThrownBy(() -> PlanReader.read(yaml, Duration.ZERO));
  }

  static List<Error> errors(String yaml) {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
        .getSchema(new ObjectMapper().<JsonNode>valueToTree(schema()))
        .validate(yaml, InputFormat.YAML);
  }

  private static Map<String, Object> schema() {
    Object end = object(PlanReader.END, List.of(), PlanSchemaTest::endField);
    Object plan = anyOf(List.of(ref("steps"), Map.of("type", "string")));
    Map<String, Object> schema =
        new HashMap<>(
            object(List.of("plan", "end"), List.of("plan"), Map.of("plan", plan, "end", end)::get));
    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("title", "Labrys plan");
    schema.put("description", "The faults of a run: see docs/reference/faults.md.");
    schema.put(
        "$defs",
        Map.of(
            "steps", list(anyOf(PlanReader.TASKS.stream().map(PlanSchemaTest::step).toList())),
            "fault", pattern("(" + alternatives(Stream.of(FaultKind.values())) + ")(:.*)?"),
            "condition",
                pattern(alternatives(Stream.concat(conditions(), Stream.of(Situation.values()))))));
    return schema;
  }

  private static Stream<String> conditions() {
    return Stream.of(Condition.Kind.values())
        .filter(kind -> kind != Condition.Kind.NOW)
        .map(kind -> kind + (kind.isCounted() ? "(=[0-9]+)?" : ""));
  }

  private static Object step(String task) {
    List<String> fields = new ArrayList<>(PlanReader.known(task));
    fields.add("weight");
    return object(
        fields,
        task.equals("faults") ? List.of(task, "for") : List.of(task),
        PlanSchemaTest::stepField);
  }

  private static Object stepField(String name) {
    return switch (name) {
      case "fault" -> ref("fault");
      case "faults" -> Map.of("type", "string");
      case "steps", "together", "mix", "during" -> ref("steps");
      case "when" -> ref("condition");
      case "at", "within", "until", "every" -> pattern(TIME);
      case "wait", "quiet" -> pattern(RANGE);
      case "for" -> pattern(RANGE + "|" + PlanReader.REST_OF_PLAN);
      case "repeat", "weight" ->
          Map.of("type", "integer", "minimum", 1, "maximum", Plan.MAX_FAULTS);
      default -> throw new AssertionError("no type is given for the field " + name);
    };
  }

  private static Object endField(String name) {
    return switch (name) {
      case "at", "from" -> pattern(TIME);
      case "when" -> anyOf(List.of(ref("condition"), list(ref("condition"))));
      case "permanent" -> anyOf(List.of(ref("fault"), list(ref("fault"))));
      case "quiet" -> pattern(TIME + "|until-recovered");
      default -> throw new AssertionError("no type is given for the field " + name);
    };
  }

  private static Map<String, Object> object(
      List<String> fields, List<String> required, Function<String, Object> type) {
    Map<String, Object> properties = fields.stream().collect(Collectors.toMap(name -> name, type));
    return Map.of(
        "type",
        "object",
        "required",
        required,
        "properties",
        properties,
        "additionalProperties",
        false);
  }

  private static String alternatives(Stream<?> words) {
    return words.map(Object::toString).collect(Collectors.joining("|"));
  }

  private static Object pattern(String regex) {
    return Map.of("type", "string", "pattern", "^(" + regex + ")$");
  }

  private static Object list(Object item) {
    return Map.of("type", "array", "minItems", 1, "items", item);
  }

  private static Object anyOf(List<Object> types) {
    return Map.of("anyOf", types);
  }

  private static Object ref(String name) {
    return Map.of("$ref", "#/$defs/" + name);
  }
}
