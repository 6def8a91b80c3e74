package dev.labrys.harness.report;

import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.harness.report.RunReport.Fault;
import dev.labrys.harness.report.RunReport.LeaderTerm;
import dev.labrys.harness.report.RunReport.Level;
import dev.labrys.harness.report.RunReport.NodeHealth;
import dev.labrys.harness.report.RunReport.NodeReport;
import dev.labrys.harness.report.RunReport.StateInterval;
import dev.labrys.history.Interval;
import dev.labrys.history.ListView;
import dev.labrys.history.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import tools.jackson.core.JsonGenerator;

/// Writes the chart and log data of a run's page, which `run-model.js` reads.
final class ChartData {
  private static final int MAX_POINTS = 20_000;
  private static final int MAX_TOTAL_POINTS = 60_000;
  private static final int MAX_FUNCTIONS = 40;
  private static final int MAX_SERIES_POINTS = 5_000;

  /// As many as a plan may have faults.
  private static final int MAX_MARKS = 100_000;

  private static final int TEXT_LIMIT = 300;
  private static final int NONE = -1;
  private static final long NANOS_PER_MICRO = 1_000;
  private static final List<Integer> PER_MILLE = List.of(500, 990);

  private final JsonGenerator json;
  private final JsonArrays arrays;
  private final RunReport report;
  private final TimeAxis clock;
  private final TimeBuckets buckets;

  private ChartData(JsonGenerator json, RunReport report) {
    this.json = json;
    this.arrays = new JsonArrays(json);
    this.report = report;
    this.clock = TimeAxis.of(report);
    this.buckets = TimeBuckets.of(clock);
  }

  static void write(JsonGenerator json, RunReport report) {
    ChartData data = new ChartData(json, report);
    json.writeStartObject();
    json.writeNumberProperty("end", data.clock.endNanos());
    json.writeNumberProperty("bucket", data.buckets.nanos());
    data.latencies();
    data.arrays.objects("faults", limit(report.faults()), data::fault);
    data.arrays.objects("nodes", report.nodes(), data::node);
    data.arrays.objects("leaderTerms", limit(report.leaderTerms()), data::leaderTerm);
    data.intervals("outages", report.availability().outages());
    data.arrays.objects("windows", limit(report.availability().windows()), data::window);
    data.intervals("stalls", report.stalls().intervals());
    data.time("audit", report.audit().fromNanos());
    data.arrays.objects("losses", report.audit().losses(), data::loss);
    data.culprits();
    json.writeEndObject();
  }

  /// Writes the latencies of all operations together, then those of each function.
  private void latencies() {
    Map<String, List<Operation>> byFunction =
        new TreeMap<>(ListView.groupBy(report.history().operations(), Operation::function));
    int functionCount = Math.clamp(byFunction.size(), 1, MAX_FUNCTIONS);
    int budget = Math.min(MAX_POINTS, MAX_TOTAL_POINTS / functionCount);
    json.writeObjectPropertyStart("all");
    lines(report.history().operations());
    json.writeEndObject();
    arrays.objects(
        "functions",
        byFunction.entrySet().stream().limit(MAX_FUNCTIONS).toList(),
        function -> {
          text("name", function.getKey());
          points(PlottedOperationSample.of(function.getValue(), budget, clock));
          lines(function.getValue());
        });
  }

  private void points(PlottedOperationSample sample) {
    json.writeNumberProperty("total", sample.total());
    List<Operation> points = sample.operations();
    arrays.deltas("at", points, point -> clock.clamp(point.callTime()) / NANOS_PER_MICRO);
    arrays.numbers("took", points, point -> round(clock.latency(point)));
    arrays.numbers("outcome", points, point -> OutcomeCode.of(point.outcome()));
  }

  private void lines(List<Operation> operations) {
    int[][] completionCounts = buckets.completionCounts(operations);
    String[] names = {"ok", "unknown", "failed"};
    for (int outcome = 0; outcome < names.length; outcome++) {
      json.writeName(names[outcome]);
      json.writeArray(completionCounts[outcome], 0, completionCounts[outcome].length);
    }
    List<long[]> percentiles = buckets.percentiles(operations, PER_MILLE);
    for (int line = 0; line < PER_MILLE.size(); line++) {
      json.writeName("p" + PER_MILLE.get(line) / 10);
      tuple(LongStream.of(percentiles.get(line)).map(ChartData::round).toArray());
    }
  }

  /// Rounds to three significant digits. More would be invisible and would compress poorly.
  private static long round(long nanos) {
    long unit = 1;
    while (nanos / unit >= 1000) {
      unit *= 10;
    }
    return (nanos + unit / 2) / unit * unit;
  }

  private void fault(Fault fault) {
    text("text", fault.label());
    time("begins", fault.startNanos());
    time("inforce", fault.activeNanos());
    time("healing", fault.healingNanos());
    time("healed", fault.healedNanos());
    json.writeStringProperty("outcome", fault.outcome().name().toLowerCase(Locale.ROOT));
    text("reason", fault.reason());
  }

  private void node(NodeReport node) {
    text("name", node.name());
    arrays.values("intervals", limit(node.states()), this::state);
    arrays.objects(
        "versions",
        limit(node.versions()),
        version -> {
          text("name", version.name());
          time("from", version.fromNanos());
        });
    arrays.objects("resources", node.resources(), this::series);
    log(LogExcerpt.of(node.log(), LogExcerpt.Budget.of(report.nodes().size())));
  }

  private void window(RunReport.Window window) {
    time("from", window.interval().fromNanos());
    time("to", window.interval().toNanos());
    time("recovery", window.recoveryNanos());
    json.writeBooleanProperty("isJudged", window.isJudged());
  }

  private void series(RunReport.Series series) {
    text("name", series.name());
    json.writeBooleanProperty("isBytes", series.isBytes());
    int stride = 1 + series.points().size() / MAX_SERIES_POINTS;
    arrays.values(
        "points",
        IntStream.iterate(0, i -> i < series.points().size(), i -> i + stride)
            .mapToObj(series.points()::get)
            .toList(),
        point -> tuple(clock.clamp(point.nanos()), point.value()));
  }

  private void state(StateInterval state) {
    Interval interval = state.interval();
    tuple(code(state.health()), clock.clamp(interval.fromNanos()), clock.clamp(interval.toNanos()));
  }

  private void tuple(long... numbers) {
    json.writeArray(numbers, 0, numbers.length);
  }

  private static int code(NodeHealth health) {
    return switch (health) {
      case SERVING -> 0;
      case UNRESPONSIVE -> 1;
      case PAUSED -> 2;
      case DOWN -> 3;
      case UNKNOWN -> 4;
    };
  }

  private static int code(Level level) {
    return switch (level) {
      case ERROR -> 0;
      case WARNING -> 1;
      case INFO -> 2;
      case DEBUG -> 3;
    };
  }

  private void log(LogExcerpt log) {
    json.writeNumberProperty("omitted", log.omitted());
    arrays.deltas("at", log.lines(), line -> line.timeNanos() / NANOS_PER_MICRO);
    arrays.numbers("level", log.lines(), line -> code(line.level()));
    arrays.values(
        "text",
        log.lines(),
        line -> json.writeString(DisplayText.text(line.text(), LogExcerpt.MAX_LINE)));
  }

  private void leaderTerm(LeaderTerm leaderTerm) {
    text("group", leaderTerm.group());
    text("node", leaderTerm.node());
    json.writeNumberProperty("term", leaderTerm.term());
    time("from", leaderTerm.interval().fromNanos());
    time("to", leaderTerm.interval().toNanos());
  }

  /// Writes the number of lost writes in each bucket that has any.
  private void loss(RunReport.Loss loss) {
    text("replica", loss.replica());
    Map<Long, Long> counts = new TreeMap<>();
    loss.acknowledgedNanos()
        .forEach(nanos -> counts.merge(clock.clamp(nanos) / buckets.nanos(), 1L, Long::sum));
    arrays.values(
        "counts", List.copyOf(counts.entrySet()), count -> tuple(count.getKey(), count.getValue()));
  }

  private void intervals(String name, List<Interval> intervals) {
    arrays.values(
        name,
        limit(intervals),
        each -> tuple(clock.clamp(each.fromNanos()), clock.clamp(each.toNanos())));
  }

  /// Writes the invocation times of the culprits of all counterexamples.
  private void culprits() {
    json.writeArrayPropertyStart("culprits");
    for (CheckResult result : report.checkResults()) {
      if (result instanceof CheckResult.Checked checked
          && checked.checkedHistory().verdict() instanceof Verdict.Invalid invalid) {
        json.writeStartObject();
        text("checker", checked.checker());
        time("at", invalid.counterexample().culprit().callTime());
        json.writeEndObject();
      }
    }
    json.writeEndArray();
  }

  /// Limits the number of marks to what can be distinguished on screen.
  private static <T> List<T> limit(List<T> marks) {
    return marks.subList(0, Math.min(MAX_MARKS, marks.size()));
  }

  private void text(String name, String raw) {
    json.writeStringProperty(name, DisplayText.text(raw, TEXT_LIMIT));
  }

  private void time(String name, long nanos) {
    json.writeNumberProperty(name, nanos == RunReport.NEVER ? NONE : clock.clamp(nanos));
  }
}
