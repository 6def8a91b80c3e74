package dev.labrys.nemesis.plan;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.config.YamlFields;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.fault.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Parses plans. `docs/plan.schema.json` describes the same format.
final class PlanReader {

  /// The maximum number of steps in a file.
  static final int MAX_STEPS = 10_000;

  /// The fields that define the task of a step. Each step has exactly one of them.
  static final List<String> TASKS = List.of("fault", "wait", "steps", "together", "mix", "faults");

  /// The fields of the `end` section.
  static final List<String> END = List.of("at", "when", "from", "permanent", "quiet");

  static final String REST_OF_PLAN = "rest-of-plan";

  private static final int MAX_WEIGHT = 1_000;
  private static final int MAX_CHOICES = 1_000;
  private static final Set<Target.Role> MINORITIES =
      EnumSet.of(
          Target.Role.ONE,
          Target.Role.MINORITY,
          Target.Role.LEADER,
          Target.Role.ACTOR,
          Target.Role.PEER,
          Target.Role.MINORITY_WITH_LEADER,
          Target.Role.MINORITY_WITHOUT_LEADER);

  private final Duration election;
  private int count;

  private PlanReader(Duration election) {
    this.election = election;
  }

  static Plan read(String text, Duration election) {
    YamlFields fields = YamlFields.of(YamlReader.read(text), Set.of("plan", "end"));
    if (fields.required("plan") instanceof Yaml.Scalar && !fields.fields().containsKey("end")) {
      return required(fields, "plan", selection -> Plan.select(selection, election));
    }
    return new Plan(
        new PlanReader(election).steps(fields.required("plan")),
        fields.optional("end", PlanReader::ending).orElse(Plan.Ending.DEFAULT));
  }

  private List<Plan.Step> steps(Yaml list) {
    return items(list, "a list of steps").stream().map(item -> step(item, false)).toList();
  }

  /// Parses the value of a field, adding the line and the field to any error.
  private static <T> T parse(Yaml value, String field, Function<String, T> parser) {
    String text = YamlFields.text(value);
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in("line %d: %s".formatted(value.line(), field), e);
    }
  }

  private static <T> Optional<T> optional(
      YamlFields fields, String field, Function<String, T> parser) {
    return fields.optional(field, value -> parse(value, field, parser));
  }

  private static <T> T required(YamlFields fields, String field, Function<String, T> parser) {
    return parse(fields.required(field), field, parser);
  }

  private static List<Yaml> items(Yaml list, String expected) {
    if (list instanceof Yaml.Sequence(int _, List<Yaml> items) && !items.isEmpty()) {
      return items;
    }
    throw list.error("expected " + expected);
  }

  private Plan.Step step(Yaml yaml, boolean isWeighted) {
    count++;
    if (count > MAX_STEPS) {
      throw yaml.error("a plan can have at most %d steps".formatted(MAX_STEPS));
    }
    List<String> tasks = TASKS.stream().filter(YamlFields.of(yaml).fields()::containsKey).toList();
    if (tasks.size() != 1) {
      throw yaml.error(
          "a step needs exactly one of %s, but has %s"
              .formatted(
                  String.join(", ", TASKS),
                  tasks.isEmpty() ? "none" : String.join(" and ", tasks)));
    }
    Set<String> allowed = new HashSet<>(known(tasks.getFirst()));
    if (isWeighted) {
      allowed.add("weight");
    }
    YamlFields fields = YamlFields.of(yaml, allowed);
    long at = optional(fields, "at", TimeRange::parseLength).orElse(0L);
    Condition condition = optional(fields, "when", Condition::parse).orElse(Condition.NOW);
    long within = optional(fields, "within", TimeRange::parseLength).orElse(Plan.NEVER);
    if (within != Plan.NEVER && condition.equals(Condition.NOW)) {
      throw fields.mapping().error("'within' requires a condition; add 'when'");
    }
    return new Plan.Step(at, condition, within, repetition(fields), task(tasks.getFirst(), fields));
  }

  /// Returns the fields that are allowed in a step with the field `task`.
  static List<String> known(String task) {
    List<String> known = new ArrayList<>(List.of(task));
    if (task.equals("fault")) {
      known.addAll(List.of("for", "during"));
    } else if (task.equals("faults")) {
      known.add("for");
    }
    known.addAll(List.of("at", "when", "within", "repeat", "until", "every", "quiet"));
    return known;
  }

  private static Plan.Repetition repetition(YamlFields fields) {
    Optional<Long> times =
        fields.optional("repeat", value -> (long) YamlFields.integer(value, 1, Plan.MAX_FAULTS));
    Optional<Long> until = optional(fields, "until", TimeRange::parseLength);
    Optional<Long> every = optional(fields, "every", TimeRange::parseLength);
    Optional<TimeRange> quiet = optional(fields, "quiet", TimeRange::parse);
    if (times.isEmpty() && until.isEmpty() && (every.isPresent() || quiet.isPresent())) {
      throw fields
          .mapping()
          .error("'every' and 'quiet' require a repeated step; add repeat: 10, or until: 60s");
    }
    return new Plan.Repetition(
        times.orElse(until.isPresent() ? Long.MAX_VALUE : 1L),
        until.orElse(Plan.NEVER),
        every.orElse(0L),
        quiet.orElse(TimeRange.NONE));
  }

  private Plan.Task task(String task, YamlFields fields) {
    return switch (task) {
      case "fault" -> inject(fields);
      case "wait" -> new Plan.Task.Wait(required(fields, "wait", TimeRange::parse));
      case "steps" -> new Plan.Task.Sequence(steps(fields.required("steps")));
      case "together" -> new Plan.Task.Batch(steps(fields.required("together")));
      case "mix" -> new Plan.Task.Mix(choices(fields.required("mix")));
      case "faults" -> {
        Optional<TimeRange> length = Optional.of(required(fields, "for", TimeRange::parsePositive));
        yield required(fields, "faults", text -> Plan.Task.Random.parse(text, election, length));
      }
      default -> throw new IllegalStateException(task);
    };
  }

  private Plan.Task inject(YamlFields fields) {
    Fault fault = required(fields, "fault", Fault::parse);
    Optional<Plan.Length> length = optional(fields, "for", PlanReader::parseLength);
    Optional<List<Plan.Step>> during = fields.optional("during", this::steps);
    if (fault.isEvent() && (length.isPresent() || during.isPresent())) {
      throw fields
          .mapping()
          .error(
              "this fault %s, so it can't have 'for' or 'during'"
                  .formatted(
                      fault.has(FaultEffect.INSTANTANEOUS)
                          ? "is instantaneous"
                          : "ends by itself"));
    }
    // Only the system file says whether a command lasts.
    if (!fault.isEvent()
        && !fault.has(FaultEffect.RUNS_COMMAND)
        && length.isEmpty()
        && during.isEmpty()) {
      throw fields
          .mapping()
          .error(
              "the fault needs an end; add 'for: 5s', 'for: 1s..3s', 'for: rest-of-plan' or"
                  + " 'during'");
    }
    Plan.Length defaultLength =
        during.isEmpty() ? Plan.Length.Until.THE_END : Plan.Length.Until.DONE;
    return new Plan.Task.Inject(fault, length.orElse(defaultLength), during.orElse(List.of()));
  }

  private List<Plan.Choice> choices(Yaml list) {
    List<Plan.Choice> choices = new ArrayList<>();
    List<Yaml> items = items(list, "a list of steps, each with an optional weight");
    if (items.size() > MAX_CHOICES) {
      throw list.error("there are more than %d choices".formatted(MAX_CHOICES));
    }
    for (Yaml item : items) {
      int weight =
          YamlFields.of(item)
              .optional("weight", value -> YamlFields.integer(value, 1, MAX_WEIGHT))
              .orElse(1);
      choices.add(new Plan.Choice(weight, step(item, true)));
    }
    return choices;
  }

  private static Plan.Length parseLength(String text) {
    return text.equals(REST_OF_PLAN)
        ? Plan.Length.Until.THE_END
        : new Plan.Length.Drawn(TimeRange.parsePositive(text));
  }

  private static Plan.Ending ending(Yaml part) {
    YamlFields fields = YamlFields.of(part, Set.copyOf(END));
    long at = optional(fields, "at", TimeRange::parseLength).orElse(Plan.NEVER);
    long quiet = optional(fields, "quiet", PlanReader::quietPeriod).orElse(0L);
    List<Fault> permanent = new ArrayList<>();
    for (Yaml item : fields.optional("permanent", PlanReader::oneOrMore).orElse(List.of())) {
      permanent.add(parse(item, "permanent", PlanReader::permanentFault));
    }

    List<Condition> conditions =
        fields.optional("when", PlanReader::oneOrMore).orElse(List.of()).stream()
            .map(item -> parse(item, "when", Condition::parse))
            .toList();
    if (!conditions.isEmpty() && at == Plan.NEVER) {
      throw part.error("'when' may never hold; add the latest end, as in 'at: 60s'");
    }
    return new Plan.Ending(
        at,
        permanent,
        quiet,
        conditions,
        optional(fields, "from", TimeRange::parseLength).orElse(0L));
  }

  private static long quietPeriod(String text) {
    return text.equals(Plan.Ending.UNTIL_RECOVERED_TEXT)
        ? Plan.Ending.UNTIL_RECOVERED
        : TimeRange.parseLength(text);
  }

  private static List<Yaml> oneOrMore(Yaml part) {
    return part instanceof Yaml.Sequence ? items(part, "faults") : List.of(part);
  }

  /// Parses a permanent fault, and rejects it if it could affect a majority of a cluster of any
  /// size.
  private static Fault permanentFault(String text) {
    Fault fault = Fault.parse(text);
    boolean isMinority =
        fault.find(FaultOption.TARGET).map(PlanReader::isMinority).orElse(!fault.links().isEmpty());
    if (fault.isEvent() || fault.has(FaultEffect.RUNS_COMMAND) || !isMinority) {
      throw new InvalidInputException(
          "%s can't be permanent because it may affect a majority; use node names or one of %s"
              .formatted(text, MINORITIES));
    }
    if (fault.needs().contains(Capability.CUT_CLIENTS)
        || fault.needs().contains(Capability.DELAY_CLIENTS)) {
      throw new InvalidInputException(
          fault.kind()
              + " can't be permanent because Raft does not replace a leader that only clients"
              + " can't reach; make it a step of the plan");
    }
    return fault;
  }

  private static boolean isMinority(Target target) {
    return switch (target) {
      case Target.Role role -> MINORITIES.contains(role);
      case Target.Scoped(Target.Role role, String _) -> MINORITIES.contains(role);
      case Target.Named _ -> true;
      case Target.Drawn(List<Target.Choice> choices) ->
          choices.stream().allMatch(choice -> isMinority(choice.target()));
    };
  }
}
