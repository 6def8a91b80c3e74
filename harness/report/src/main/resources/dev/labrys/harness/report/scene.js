/* A scene: a set of operations laid out in rows, on an axis of either time or event order. */

const TIME = "time";
const EVEN = "even";

class Scene {
  constructor(model, ids, axis) {
    this.model = model;
    this.ids = ids;
    this.axis = axis;
    this.member = new Uint8Array(model.size);
    for (const id of ids) this.member[id] = 1;
    this.rows = this.#rows();
    this.rowOf = new Map(this.rows.map((row, i) => [row.process, i]));
    this.#measure();
  }

  #rows() {
    const byProcess = new Map();
    for (const id of this.ids) {
      const process = this.model.process[id];
      if (!byProcess.has(process)) byProcess.set(process, []);
      byProcess.get(process).push(id);
    }
    const processes = [...byProcess.keys()].sort((a, b) => a - b);
    return processes.map((process) => ({ process, ids: byProcess.get(process) }));
  }

  #measure() {
    const { model, ids } = this;
    this.events = this.axis === EVEN ? rankEvents(model, ids) : null;
    let first = Infinity;
    let last = -Infinity;
    for (const id of ids) {
      const from = this.from(id);
      const to = this.to(id);
      first = Math.min(first, from);
      last = Math.max(last, from, to === Infinity ? from : to);
    }
    if (ids.length === 0) [first, last] = [0, 1];
    const space = Math.max(last - first, this.axis === EVEN ? 1 : 1000);
    const hasOpenEnd = ids.some((id) => model.outcome[id] === UNKNOWN);
    this.start = first - space * 0.02;
    this.end = last + space * (hasOpenEnd ? 0.08 : 0.02);
  }

  shows(id) {
    return id !== NONE && this.member[id] === 1;
  }

  from(id) {
    return this.events ? this.events.from[id] : this.model.call[id];
  }

  /** Returns the position of the operation's return, or Infinity if it never returned. */
  to(id) {
    return this.events ? this.events.to[id] : this.model.returnTime[id];
  }

  /** Returns the last position in the scene at which the operation can have taken effect. */
  latest(id) {
    const to = this.model.outcome[id] === UNKNOWN ? Infinity : this.to(id);
    return Math.min(to, this.end);
  }

  row(id) {
    return this.rowOf.get(this.model.process[id]);
  }

  /** Returns the position of a time on the axis. */
  positionOf(time) {
    if (!this.events) return time;
    const times = this.events.times;
    if (times.length === 0 || time <= times[0]) return this.start;
    let low = 0;
    let high = times.length - 1;
    if (time >= times[high]) return this.end;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (times[middle] <= time) low = middle;
      else high = middle;
    }
    const gap = times[high] - times[low];
    return low + (gap === 0 ? 0 : (time - times[low]) / gap);
  }

  /** Returns the index of the first operation in a row that ends at or after `x`. */
  firstEndingAfter(rowIds, x) {
    let low = 0;
    let high = rowIds.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.tail(rowIds, middle) < x) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * Returns where a bar ends. An operation with an unknown outcome extends to the next one in its
   * row.
   */
  tail(rowIds, index) {
    const id = rowIds[index];
    if (this.model.outcome[id] !== UNKNOWN) return this.to(id);
    return index + 1 < rowIds.length ? this.from(rowIds[index + 1]) : this.end;
  }

  /** Returns the operation in a row at `x`, or the nearest one within `reach`. */
  nearest(rowIds, x, reach) {
    let best = NONE;
    let distance = reach;
    const start = Math.max(0, this.firstEndingAfter(rowIds, x) - 1);
    for (let index = start; index < Math.min(start + 3, rowIds.length); index++) {
      const from = this.from(rowIds[index]);
      const to = this.tail(rowIds, index);
      const away = x < from ? from - x : x > to ? x - to : 0;
      if (away <= distance && (away < distance || best === NONE)) {
        distance = away;
        best = rowIds[index];
      }
    }
    return best;
  }
}

/** Numbers the calls and returns of the operations consecutively, in journal order. */
function rankEvents(model, ids) {
  const positions = [];
  for (const id of ids) {
    positions.push(model.position[id]);
    if (model.returnPosition[id] !== Infinity) positions.push(model.returnPosition[id]);
  }
  const sorted = Float64Array.from(positions).sort();
  const rank = new Map();
  sorted.forEach((position, i) => rank.set(position, i));
  const from = new Float64Array(model.size);
  const to = new Float64Array(model.size).fill(Infinity);
  const times = new Float64Array(sorted.length);
  for (const id of ids) {
    from[id] = rank.get(model.position[id]);
    times[from[id]] = model.call[id];
    if (model.returnPosition[id] !== Infinity) {
      to[id] = rank.get(model.returnPosition[id]);
      times[to[id]] = model.returnTime[id];
    }
  }
  return { from, to, times };
}
