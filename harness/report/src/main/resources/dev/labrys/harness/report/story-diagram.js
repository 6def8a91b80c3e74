/* The space-time diagram of a story. Time runs downward and is not to scale: each step has a row,
   and other sends and deliveries are spread between the rows in their order. */

const SVG = "http://www.w3.org/2000/svg";
const LOST = -1;
const TERM_COLORS = 7;

function shape(name, attributes = {}, ...children) {
  const node = document.createElementNS(SVG, name);
  for (const [attribute, value] of Object.entries(attributes)) node.setAttribute(attribute, value);
  node.append(...children);
  return node;
}

function termClass(term) {
  return "term-" + (((term + TERM_COLORS - 1) % TERM_COLORS) + 1);
}

class StoryDiagram {
  /** rows: the visible steps, each with its y. onSelect receives a message. */
  constructor(rows, messages, lanes, height, onSelect) {
    Object.assign(this, { rows, lanes, height, onSelect });
    this.positions = this.#positions(messages);
    this.svg = shape("svg", { width: lanes.width, height, role: "group", "aria-label": "Messages between the nodes" });
    this.labels = [];
    this.arrows = new Map();
    this.#drawLifelines();
    for (const message of messages) this.#drawMessage(message);
    for (const row of rows) this.#drawEvent(row);
  }

  /** Maps the order of each event to its y. */
  #positions(messages) {
    const positions = new Map(this.rows.map(({ step, y }) => [step.order, y]));
    const hidden = [...new Set(messages.flatMap((message) => [message.sent, message.received]))]
      .filter((order) => order >= 0 && !positions.has(order))
      .sort((a, b) => a - b);
    for (let i = 0; i <= this.rows.length; i++) {
      const [above, below] = [this.rows[i - 1], this.rows[i]];
      const between = hidden.filter((order) => order > (above?.step.order ?? -1) && order < (below?.step.order ?? Infinity));
      const [top, bottom] = [above?.y ?? 0, below?.y ?? this.height];
      between.forEach((order, n) => positions.set(order, top + ((bottom - top) * (n + 1)) / (between.length + 1)));
    }
    return positions;
  }

  #drawLifelines() {
    for (let node = 1; node <= this.lanes.count; node++) {
      const x = this.lanes.x(node);
      this.svg.append(shape("line", { class: "lifeline", x1: x, x2: x, y1: 0, y2: this.rows[0].y }));
      this.rows.forEach(({ step, y }, i) => {
        const { role, term } = step.replicas[node - 1];
        const style = role === "leader" ? "leads " + termClass(term) : role === "down" || role === "paused" ? "stopped" : "";
        this.svg.append(shape("line", { class: "lifeline " + style, x1: x, x2: x, y1: y, y2: this.rows[i + 1]?.y ?? this.height }));
      });
    }
  }

  #drawMessage(message) {
    const hasArrived = message.received >= 0;
    const [x1, y1] = [this.lanes.x(message.from), this.positions.get(message.sent)];
    const distance = this.lanes.x(message.to) - x1;
    const x2 = hasArrived ? x1 + distance - Math.sign(distance) * 6 : x1 + distance - Math.sign(distance) * this.lanes.gap * 0.4;
    const y2 = hasArrived ? this.positions.get(message.received) : y1 + 14;
    const tip = message.received === LOST ? "M-4 -4L4 4M-4 4L4 -4" : "M-7 -3.5L0 0L-7 3.5";
    const angle = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
    const arrow = shape(
      "g",
      { class: "message" + (hasArrived ? "" : " undelivered"), tabindex: 0, role: "button", "aria-label": message.details.join(", ") },
      shape("line", { class: "target", x1, y1, x2, y2 }),
      shape("line", { class: "shaft", x1, y1, x2, y2 }),
      shape("path", { class: "tip", d: tip, transform: `translate(${x2} ${y2}) rotate(${angle})` }),
      ...this.#label(message.label, x1, y1, x2, y2),
    );
    arrow.addEventListener("click", () => this.onSelect(message));
    arrow.addEventListener("focus", () => this.onSelect(message));
    this.arrows.set(message, arrow);
    this.svg.append(arrow);
  }

  /** Returns a label at a free place along an arrow, or nothing if there is none. */
  #label(text, x1, y1, x2, y2) {
    const width = text.length * 6.2;
    for (const part of [0.5, 0.3, 0.7]) {
      const [x, y] = [x1 + (x2 - x1) * part, y1 + (y2 - y1) * part - 3];
      const fits = width <= Math.max(this.lanes.gap + 14, Math.abs(x2 - x1));
      if (fits && this.labels.every((other) => Math.abs(other.y - y) > 11 || Math.abs(other.x - x) > (other.width + width) / 2)) {
        this.labels.push({ x, y, width });
        return [shape("text", { class: "label", x, y, "text-anchor": "middle" }, text)];
      }
    }
    return [];
  }

  #drawEvent({ step, y }) {
    const style = "event " + step.kind;
    if (step.node > 0) this.svg.append(shape("circle", { class: style, cx: this.lanes.x(step.node), cy: y, r: step.isContext ? 3 : 5.5 }));
    else this.svg.append(shape("line", { class: "band " + step.kind, x1: 4, x2: this.lanes.width - 4, y1: y, y2: y }));
  }

  highlight(isSelected) {
    for (const [message, arrow] of this.arrows) arrow.classList.toggle("selected", isSelected(message));
  }
}
