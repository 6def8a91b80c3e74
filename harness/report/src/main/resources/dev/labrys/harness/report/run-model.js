/* The data model of a run's charts and logs, decoded from the page's data block. */

const MAX_GROUP_STRIPS = 40;
const SERVING = 0;
const DOWN = 3;
const CONDITIONS = ["serving", "unresponsive", "paused", "down", "unknown"];
const LEVELS = ["error", "warning", "info", "debug"];
const OUTCOMES = ["ok", "unknown", "failed"];

/** The minimum latency on the logarithmic scale. */
const MIN_NANOS = 1;

class RunModel {
  constructor(data) {
    this.end = data.end;
    this.bucket = data.bucket;
    this.functions = data.functions.map((entry) => this.#function(entry));
    this.all = { name: "all functions", ...data.all };
    this.faults = data.faults.map((fault, index) => this.#fault(fault, index));
    this.nodes = data.nodes.map((node) => ({
      name: node.name,
      intervals: node.intervals.map(([condition, from, to]) => ({ condition, from, to })),
      versions: node.versions.map((version, index) => ({ ...version, to: node.versions[index + 1]?.from ?? data.end })),
      resources: node.resources,
      log: node,
    }));
    this.leaderTerms = data.leaderTerms.map((leaderTerm) => ({
      ...leaderTerm,
      to: leaderTerm.to === NONE ? data.end : leaderTerm.to,
      index: this.nodes.findIndex((node) => node.name === leaderTerm.node),
    }));
    this.outages = data.outages.map(([from, to]) => ({ from, to }));
    this.stalls = data.stalls.map(([from, to]) => ({ from, to }));
    this.windows = data.windows;
    this.audit = data.audit;
    this.losses = data.losses.map(({ replica, counts }) => ({
      where: replica === "" ? "lost by the cluster" : "missing on " + replica,
      counts: new Map(counts),
      total: counts.reduce((sum, [, count]) => sum + count, 0),
    }));
    this.culprits = data.culprits;
  }

  #function(entry) {
    return {
      ...entry,
      at: sums(entry.at, Float64Array).map((micros) => micros * 1000),
      took: Float64Array.from(entry.took, (nanos) => Math.max(nanos, MIN_NANOS)),
      outcome: Uint8Array.from(entry.outcome),
    };
  }

  /** Adds the interval during which a fault was active. It is empty for a missed fault. */
  #fault(fault, index) {
    const wasActive = fault.outcome !== "missed" && (fault.inforce !== NONE || fault.healed !== NONE);
    const to = !wasActive ? fault.begins : fault.healed === NONE ? this.end : fault.healed;
    return { ...fault, index, from: fault.begins, to: Math.max(to, fault.begins), wasActive };
  }

  /** Returns the series for the selected function, or for all functions. */
  series(choice) {
    return choice === NONE ? this.all : this.functions[choice];
  }

  points(choice) {
    return choice === NONE ? this.functions : [this.functions[choice]];
  }

  conditionAt(node, at) {
    return node.intervals.find((interval) => interval.from <= at && at < interval.to)?.condition ?? NONE;
  }

  faultsAt(at) {
    return this.faults.filter((fault) => fault.wasActive && fault.from <= at && at <= fault.to);
  }

  /** Returns the groups that get a strip, by name: those with the most terms, if there are too many. */
  shownGroups() {
    const terms = new Map();
    for (const { group } of this.leaderTerms) terms.set(group, (terms.get(group) ?? 0) + 1);
    const busiest = [...terms.keys()].sort((a, b) => terms.get(b) - terms.get(a)).slice(0, MAX_GROUP_STRIPS);
    return terms.size === 0 ? [""] : busiest.sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  }

  leaderTermsAt(at) {
    return this.leaderTerms.filter((leaderTerm) => leaderTerm.from <= at && at < leaderTerm.to);
  }
}

/** Formats a time in seconds, with millisecond precision. */
function runTime(nanos) {
  return (nanos / 1e9).toLocaleString("en", { minimumFractionDigits: 3, maximumFractionDigits: 3 }) + " s";
}
