/* Layout helpers for the painters: axis ticks, fault lanes, shapes and binary search. */

/** Adjacent marks in a row that are drawn as a single mark. */
class Run {
  constructor() {
    this.isEmpty = true;
  }

  begin(from, to) {
    this.isEmpty = false;
    this.from = from;
    this.to = Math.max(to, from + 1);
  }

  /** Extends this run with a mark. Returns false if there is a gap before it. */
  extend(from, to) {
    if (this.isEmpty || from > this.to + 0.5) return false;
    this.to = Math.max(to, from + 1);
    return true;
  }
}

/** Outlines an open-ended bar, as an arrow pointing right. */
function openEnd(ctx, left, y, right, height) {
  const tip = Math.min(9, (right - left) / 2);
  ctx.moveTo(left, y);
  ctx.lineTo(right - tip, y);
  ctx.lineTo(right, y + height / 2);
  ctx.lineTo(right - tip, y + height);
  ctx.lineTo(left, y + height);
  ctx.closePath();
}

/** Returns the index of the first element of the sorted `numbers` that is at least `bound`. */
function lowerBound(numbers, bound) {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle] < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns about `wanted` ticks at round times between `left` and `right`, labeled in run time. */
function ticks(left, right, wanted, epoch) {
  const rough = (right - left) / Math.max(1, wanted);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = Math.max(1, [1, 2, 5, 10].find((factor) => factor * power >= rough) * power);
  const [unit, size] = unitFor(Math.max(step, (right + epoch) / 10));
  const digits = Math.max(0, Math.ceil(Math.log10(size / step)));
  const marks = [];
  for (let number = Math.ceil((left + epoch) / step); number * step <= right + epoch; number++) {
    const amount = (number * step) / size || 0; // Never "-0".
    const text = amount.toLocaleString("en", { minimumFractionDigits: digits, maximumFractionDigits: digits });
    marks.push({ at: number * step - epoch, label: text + " " + unit });
  }
  return marks;
}

/** Packs the scene's faults into lanes so that their labels do not overlap. */
function packFaults(scene, faults) {
  const ends = [];
  const placed = [];
  for (const fault of [...faults].sort((a, b) => a.from - b.from)) {
    const from = scene.positionOf(fault.from);
    const to = scene.positionOf(fault.to);
    if (to < scene.start || from > scene.end || to <= scene.start) continue;
    let lane = ends.findIndex((end) => end <= from);
    if (lane === -1) lane = ends.length < MAX_LANES ? ends.length : ends.indexOf(Math.min(...ends));
    ends[lane] = Math.max(ends[lane] ?? to, to);
    placed.push({ fault, lane, from, to });
  }
  return { placed, count: ends.length };
}
