package dev.labrys.sdk.internal;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/// Writes and reads the lines that a child sends.
public final class OutputCodec {
  /// The line that follows the outputs of a step.
  public static final String DONE = "done";

  public static final String HELLO = "labrys";

  private static final int VERSION = 1;
  private static final Keywords<Feature> FEATURES = new Keywords<>(Feature.values());
  private static final Keywords<Event.Role> ROLES = new Keywords<>(Event.Role.values());
  private static final Keywords<Summary.Kind> KINDS = new Keywords<>(Summary.Kind.values());

  private OutputCodec() {}

  public static LineWriter writeHello(Set<Feature> features, LineWriter line) {
    line.word(HELLO).number(VERSION);
    features.stream().sorted().map(FEATURES::word).forEach(line::word);
    return line;
  }

  public static Set<Feature> readHello(LineReader line) {
    if (!line.word().equals(HELLO)) {
      throw badHello();
    }
    return readFeatures(line);
  }

  private static IllegalArgumentException badHello() {
    return new IllegalArgumentException(
        "the first line must be 'labrys %d', followed by the features".formatted(VERSION));
  }

  /// Reads the first line after its first word.
  public static Set<Feature> readFeatures(LineReader line) {
    if (line.number() != VERSION) {
      throw badHello();
    }
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    while (line.hasWord()) {
      features.add(FEATURES.parse(line.word()));
    }
    return Collections.unmodifiableSet(features);
  }

  public static LineWriter write(Output output, LineWriter line) {
    if (output instanceof Event event) {
      return writeEvent(event, line);
    } else if (output instanceof Output.Send send) {
      return writeSummary(send.summary(), line.word("send").number(send.to()).data(send.data()));
    } else if (output instanceof Output.Reply reply) {
      return switch (reply.result()) {
        case OK -> line.word("ok").number(reply.id()).text(reply.data());
        case FAIL -> line.word("fail").number(reply.id()).text(reply.data());
        case REDIRECT -> line.word("redirect").number(reply.id()).number(reply.leader());
        case UNKNOWN -> line.word("unknown").number(reply.id()).text(reply.data());
      };
    } else if (output instanceof Output.Via via) {
      return line.word("via").number(via.connection());
    } else if (output instanceof Output.Close close) {
      return line.word("close").number(close.connection());
    } else if (output instanceof Output.SetTimer timer) {
      return line.word("timer").number(timer.id()).number(timer.delayNanos());
    } else if (output instanceof Output.CancelTimer timer) {
      return line.word("cancel").number(timer.id());
    } else if (output instanceof Output.Append append) {
      return line.word("append").word(append.file()).data(append.data());
    } else if (output instanceof Output.Replace replace) {
      return line.word("replace").word(replace.file()).data(replace.data());
    } else if (output instanceof Output.Delete delete) {
      return line.word("delete").word(delete.file());
    } else if (output instanceof Output.Sync sync) {
      return line.word("sync").number(sync.id()).text(sync.file());
    } else if (output instanceof Output.Fsync sync) {
      return line.word("fsync").text(sync.file());
    } else if (output instanceof Output.Print print) {
      return line.word("print").text(print.text());
    } else if (output instanceof Output.Ran ran) {
      return line.word("ran").text(ran.blocks());
    } else if (output instanceof Output.InjectedError) {
      return line.word("injected-error");
    } else if (output instanceof Output.Probe probe) {
      return line.word("probe").word(probe.bug());
    } else if (output instanceof Output.Source source) {
      return line.word("source").text(source.location());
    } else if (output instanceof Output.Fields fields) {
      return line.word("fields").text(fields.text());
    } else if (output instanceof Output.Cause cause) {
      return line.word("cause").number(cause.input());
    } else if (output instanceof Output.Estimate estimate) {
      return writeEvent(estimate.event(), line.word("estimate"));
    } else if (output instanceof Output.Crash crash) {
      return line.word("crash").text(crash.reason());
    } else if (output instanceof Output.Abort abort) {
      return line.word("abort").text(abort.reason());
    }
    throw new IllegalArgumentException("unknown output " + output);
  }

  /// Reads the rest of a line whose first word is `keyword`.
  public static Output read(String keyword, LineReader line) {
    return switch (keyword) {
      case "send" -> new Output.Send(line.integer(), line.data(), readSummary(line));
      case "ok" -> new Output.Reply(line.number(), Output.Result.OK, 0, line.rest());
      case "fail" -> new Output.Reply(line.number(), Output.Result.FAIL, 0, line.rest());
      case "redirect" -> Output.Reply.redirect(line.number(), line.integer());
      case "unknown" -> new Output.Reply(line.number(), Output.Result.UNKNOWN, 0, line.rest());
      case "via" -> new Output.Via(line.number());
      case "close" -> new Output.Close(line.number());
      case "timer" -> new Output.SetTimer(line.integer(), line.number());
      case "cancel" -> new Output.CancelTimer(line.integer());
      case "append" -> new Output.Append(readFileName(line), line.data());
      case "replace" -> new Output.Replace(readFileName(line), line.data());
      case "delete" -> new Output.Delete(readFileName(line));
      case "sync" -> new Output.Sync(line.number(), line.hasWord() ? line.word() : "");
      case "fsync" -> new Output.Fsync(line.hasWord() ? line.word() : "");
      case "ran" -> new Output.Ran(line.text());
      case "injected-error" -> new Output.InjectedError();
      case "probe" -> new Output.Probe(line.word());
      case "print" -> new Output.Print(line.text());
      case "source" -> new Output.Source(line.text());
      case "fields" -> new Output.Fields(line.text());
      case "cause" -> new Output.Cause(line.number());
      case "estimate" -> new Output.Estimate(readEvent(line.word(), line));
      case "crash" -> new Output.Crash(line.text());
      case "abort" -> new Output.Abort(line.text());
      default -> readEvent(keyword, line);
    };
  }

  private static LineWriter writeEvent(Event event, LineWriter line) {
    if (event instanceof Event.State state) {
      line.word("state").number(state.term()).number(state.vote());
      return line.word(ROLES.word(state.role())).number(state.commitIndex());
    } else if (event instanceof Event.Members members) {
      return line.word("voters").list(members.voters()).list(members.outgoing());
    } else if (event instanceof Event.Entry entry) {
      return line.word("entry").number(entry.index()).number(entry.term()).hash(entry.hash());
    } else if (event instanceof Event.Config config) {
      line.word("config").number(config.index());
      return line.list(config.members().voters()).list(config.members().outgoing());
    } else if (event instanceof Event.Truncate truncate) {
      return line.word("truncate").number(truncate.index());
    } else if (event instanceof Event.Snapshot snapshot) {
      return line.word("snapshot").number(snapshot.index()).number(snapshot.term());
    } else if (event instanceof Event.Durable durable) {
      return line.word("durable").number(durable.index()).number(durable.term());
    } else if (event instanceof Event.Apply apply) {
      return line.word("apply").number(apply.index()).hash(apply.hash());
    } else if (event instanceof Event.Restore restore) {
      return line.word("restore").number(restore.index());
    } else if (event instanceof Event.Digest digest) {
      return line.word("digest").number(digest.index()).hash(digest.hash());
    } else if (event instanceof Event.Read read) {
      line.word("read").number(read.request());
      return read.index() == Event.Read.UNKNOWN_INDEX ? line : line.number(read.index());
    } else if (event instanceof Event.Execute execute) {
      line.word("execute").number(execute.session()).number(execute.sequence());
      return line.number(execute.index());
    } else if (event instanceof Event.Violation violation) {
      line.word("violation").word(violation.property().replace(' ', '_'));
      return line.text(violation.evidence());
    }
    throw new IllegalArgumentException("unknown event " + event);
  }

  public static Event readEvent(String keyword, LineReader line) {
    return switch (keyword) {
      case "state" ->
          new Event.State(line.number(), line.integer(), ROLES.parse(line.word()), line.number());
      case "voters" -> new Event.Members(line.list(), line.list());
      case "entry" -> new Event.Entry(line.number(), line.number(), line.number());
      case "config" -> new Event.Config(line.number(), new Event.Members(line.list(), line.list()));
      case "truncate" -> new Event.Truncate(line.number());
      case "snapshot" -> new Event.Snapshot(line.number(), line.number());
      case "durable" -> new Event.Durable(line.number(), line.number());
      case "apply" -> new Event.Apply(line.number(), line.number());
      case "restore" -> new Event.Restore(line.number());
      case "digest" -> new Event.Digest(line.number(), line.number());
      case "read" ->
          new Event.Read(line.number(), line.hasWord() ? line.number() : Event.Read.UNKNOWN_INDEX);
      case "execute" -> new Event.Execute(line.number(), line.number(), line.number());
      case "violation" -> new Event.Violation(line.word().replace('_', ' '), line.text());
      default -> throw new IllegalArgumentException("unknown output");
    };
  }

  public static LineWriter writeSummary(Summary summary, LineWriter line) {
    return summary.kind() == Summary.Kind.OTHER
        ? line
        : line.word(KINDS.word(summary.kind()))
            .number(summary.term())
            .number(summary.index())
            .number(summary.logTerm())
            .number(summary.isOk() ? 1 : 0);
  }

  private static Summary readSummary(LineReader line) {
    return line.hasWord()
        ? new Summary(
            KINDS.parse(line.word()),
            line.number(),
            line.number(),
            line.number(),
            line.number() != 0)
        : Summary.NONE;
  }

  private static String readFileName(LineReader line) {
    String name = line.word();
    if (name.contains("=")) {
      throw new IllegalArgumentException("a file name must not contain '='");
    }
    return name;
  }
}
