/* Places the labels of a diagram's arrows. They are drawn last, so that nothing covers them, and
   they never cover each other, an event or the tip of an arrow. */

const LABEL_HEIGHT = 13;
const LABEL_STOPS = 24;

class Labels {
  constructor(lanes, height) {
    Object.assign(this, { lanes, height, wanted: [], taken: [] });
    this.ruler = element("canvas").getContext("2d");
    this.ruler.font = "10.5px " + getComputedStyle(document.body).fontFamily;
  }

  /** Keeps labels away from a mark. */
  reserve(x, y, radius) {
    this.taken.push({ x, y, width: 2 * radius, height: 2 * radius });
  }

  add(text, line) {
    this.wanted.push({ text: text.length > 26 ? text.slice(0, 25) + "…" : text, line });
  }

  /** Returns the labels for which there is room. Short arrows have the least, so they choose first. */
  draw() {
    const length = ({ line }) => Math.hypot(line.x2 - line.x1, line.y2 - line.y1);
    return this.wanted.toSorted((a, b) => length(a) - length(b)).flatMap(({ text, line }) => {
      const [box] = this.#candidates(line, this.ruler.measureText(text).width + 4).sort((a, b) => a.cost - b.cost);
      if (!box) return [];
      this.taken.push(box);
      const { x, y, width, height } = box;
      return shape("g", { class: "label" }, shape("rect", { x: x - width / 2, y: y - height / 2, width, height, rx: 3 }), shape("text", { x, y: y + 3.5, "text-anchor": "middle" }, text));
    });
  }

  /** Returns the free boxes that touch a line. Those that hide no other line cost the least. */
  #candidates(line, width) {
    const boxes = [];
    for (let stop = 2; stop <= LABEL_STOPS - 2; stop++) {
      const part = stop / LABEL_STOPS;
      const x = Math.max(width / 2, Math.min(this.lanes.width - width / 2, line.x1 + (line.x2 - line.x1) * part));
      for (const offset of [-8, 0, 8, -15, 15]) {
        const box = { x, y: line.y1 + (line.y2 - line.y1) * part + offset, width, height: LABEL_HEIGHT };
        if (!this.#isFree(box)) continue;
        const hidden = this.wanted.filter((other) => other.line !== line && crosses(other.line, box)).length;
        const fromLane = Math.abs(((x - this.lanes.x(CLIENTS) + this.lanes.gap / 2) % this.lanes.gap) - this.lanes.gap / 2);
        boxes.push({ ...box, cost: 3 * hidden + (fromLane < width / 2 ? 1 : 0) + Math.abs(offset) / 8 + Math.abs(part - 0.5) });
      }
    }
    return boxes;
  }

  #isFree(box) {
    const isInside = box.width <= this.lanes.width && box.y >= box.height / 2 && box.y <= this.height - box.height / 2;
    return isInside && this.taken.every((other) => 2 * Math.abs(other.x - box.x) >= other.width + box.width || 2 * Math.abs(other.y - box.y) >= other.height + box.height);
  }
}

function crosses({ x1, y1, x2, y2 }, box) {
  const left = Math.max(Math.min(x1, x2), box.x - box.width / 2);
  const right = Math.min(Math.max(x1, x2), box.x + box.width / 2);
  const ends = [left, right].map((x) => y1 + ((y2 - y1) * (x - x1)) / (x2 - x1));
  return left < right && Math.min(...ends) < box.y + box.height / 2 && Math.max(...ends) > box.y - box.height / 2;
}
