/* The log lines of all nodes, merged by time, with filtering. */

class LogLines {
  constructor(nodes) {
    const counts = nodes.map((node) => node.log.text.length);
    this.size = counts.reduce((sum, count) => sum + count, 0);
    const node = new Uint16Array(this.size);
    const at = new Float64Array(this.size);
    const level = new Uint8Array(this.size);
    const text = new Array(this.size);
    let next = 0;
    nodes.forEach(({ log }, index) => {
      const times = sums(log.at, Float64Array);
      for (let i = 0; i < times.length; i++, next++) {
        node[next] = index;
        at[next] = times[i] * 1000;
        level[next] = log.level[i];
        text[next] = log.text[i];
      }
    });
    const order = Uint32Array.from({ length: this.size }, (_, i) => i).sort((a, b) => at[a] - at[b] || a - b);
    this.node = Uint16Array.from(order, (i) => node[i]);
    this.at = Float64Array.from(order, (i) => at[i]);
    this.level = Uint8Array.from(order, (i) => level[i]);
    this.text = Array.from(order, (i) => text[i]);
    this.lowerCase = null;
  }

  /** Returns the lines that match the given nodes, minimum level, time range and search words. */
  filter({ nodes, level, from, to, words }) {
    const first = lowerBound(this.at, from);
    const end = to === Infinity ? this.size : lowerBound(this.at, to + 1);
    const passed = new Uint32Array(end - first);
    let count = 0;
    if (words.length > 0) this.lowerCase ??= this.text.map((text) => text.toLowerCase());
    for (let i = first; i < end; i++) {
      if (this.level[i] > level || !nodes[this.node[i]]) continue;
      if (words.length > 0 && !words.every((word) => this.lowerCase[i].includes(word))) continue;
      passed[count++] = i;
    }
    return passed.subarray(0, count);
  }
}

/** Splits a search query into words. A quoted phrase counts as one word. */
function wordsOf(query) {
  const words = Array.from(query.toLowerCase().matchAll(/"([^"]+)"?|[^\s"]+/g), (found) => found[1] ?? found[0]);
  return words.filter((word) => word !== "");
}

/** Splits a text into pieces, with the search words highlighted. */
function marked(text, words) {
  const pieces = [];
  const lowerCase = text.toLowerCase();
  let from = 0;
  while (from < text.length && words.length > 0) {
    let best = null;
    for (const word of words) {
      const index = lowerCase.indexOf(word, from);
      if (index !== -1 && (best === null || index < best.index)) best = { index, word };
    }
    if (best === null) break;
    pieces.push(text.slice(from, best.index), element("mark", {}, text.slice(best.index, best.index + best.word.length)));
    from = best.index + best.word.length;
  }
  pieces.push(text.slice(from));
  return pieces;
}
