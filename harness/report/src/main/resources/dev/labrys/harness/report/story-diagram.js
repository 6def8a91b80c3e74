/* The space-time diagram of a story. Time runs downward and is not to scale: each step has a row,
   and other sends and deliveries are spread between the rows in their order. */

const SVG = "http://www.w3.org/2000/svg";
const LOST = -1;
const CLIENTS = 0;
const TERM_COLORS = 7;
const TIP = "M-7 -3.5L0 0L-7 3.5";
const CROSS = "M-4 -4L4 4M-4 4L4 -4";

function shape(name, attributes = {}, ...children) {
  const node = document.createElementNS(SVG, name);
  for (const [attribute, value] of Object.entries(attributes)) node.setAttribute(attribute, value);
  node.append(...children);
  return node;
}

function termClass(term) {
  return "term-" + (((term + TERM_COLORS - 1) % TERM_COLORS) + 1);
}

function lifelineStyle({ role, term }) {
  if (role === "leader") return "leads " + termClass(term);
  return role === "down" || role === "paused" ? "stopped" : "";
}

/** The columns of a diagram: one for each node, after one for the clients if they take part. */
class Lanes {
  constructor(steps, maxWidth) {
    this.titles = ["clients", ...steps[0].replicas.map(({ name }) => name)];
    this.count = steps[0].replicas.length;
    this.first = steps.some((step) => step.exchanges.length > 0) ? CLIENTS : 1;
    this.gap = Math.max(22, Math.min(110, (maxWidth - 42) / Math.max(1, this.count - this.first)));
    this.margin = Math.max(16, ...this.titles.slice(1).map((title) => 4 * title.length));
    this.width = this.x(this.count) + this.margin;
  }

  x(lane) {
    return 10 + this.margin + this.gap * (lane - this.first);
  }

  names() {
    const names = shape("svg", { width: this.width, height: 20 });
    for (let lane = this.first; lane <= this.count; lane++) {
      names.append(shape("text", { class: "name", x: this.x(lane), y: 15, "text-anchor": "middle" }, this.titles[lane]));
    }
    return names;
  }
}

/** Returns the orders of the sends and deliveries between two steps, either of which may be missing. */
function eventsBetween(above, below, messages) {
  return [...new Set(messages.flatMap((message) => [message.sent, message.received]))]
    .filter((order) => order > (above?.order ?? -1) && order < (below?.order ?? Infinity))
    .sort((a, b) => a - b);
}

class StoryDiagram {
  /** rows: the visible steps, each with its y. onSelect receives a message. */
  constructor(rows, messages, lanes, height, onSelect) {
    Object.assign(this, { rows, lanes, height, onSelect });
    this.positions = this.#positions(messages);
    this.svg = shape("svg", { width: lanes.width, height, role: "group", "aria-label": "Messages between the nodes" });
    this.labels = new Labels(lanes, height);
    this.arrows = new Map();
    this.#drawLifelines();
    for (const { step, y } of rows) step.exchanges.forEach((exchange) => this.#drawExchange(exchange, y));
    for (const message of messages) this.#drawMessage(message);
    for (const row of rows) this.#drawEvent(row);
    this.svg.append(...this.labels.draw());
  }

  /** Maps the order of each event to its y. */
  #positions(messages) {
    const positions = new Map(this.rows.map(({ step, y }) => [step.order, y]));
    for (let i = 0; i <= this.rows.length; i++) {
      const [above, below] = [this.rows[i - 1], this.rows[i]];
      const between = eventsBetween(above?.step, below?.step, messages);
      const [top, bottom] = [above?.y ?? 0, below?.y ?? this.height];
      between.forEach((order, n) => positions.set(order, top + ((bottom - top) * (n + 1)) / (between.length + 1)));
    }
    return positions;
  }

  #drawLifelines() {
    if (this.lanes.first === CLIENTS) {
      const x = this.lanes.x(CLIENTS);
      this.svg.append(shape("line", { class: "lifeline clients", x1: x, x2: x, y1: 0, y2: this.height }));
    }
    for (let node = 1; node <= this.lanes.count; node++) {
      const x = this.lanes.x(node);
      this.svg.append(shape("line", { class: "lifeline", x1: x, x2: x, y1: 0, y2: this.rows[0].y }));
      const draw = (style, y1, y2) => this.svg.append(shape("line", { class: "lifeline " + style, x1: x, x2: x, y1, y2 }));
      this.rows.forEach(({ step, y }, i) => {
        const next = this.rows[i + 1] ?? { step, y: this.height };
        const [before, after] = [step, next.step].map(({ replicas }) => lifelineStyle(replicas[node - 1]));
        // A change that the next step does not cause has happened at some time between the two.
        const isCaused = next.step.node === node || (next.step.kind === "fault" && [before, after].includes("stopped"));
        const end = before === after || isCaused ? next.y : (y + next.y) / 2;
        draw(before, y, end);
        if (end < next.y) draw(after, end, next.y);
      });
    }
  }

  #drawMessage(message) {
    const hasArrived = message.received >= 0;
    const [x1, y1] = [this.lanes.x(message.from), this.positions.get(message.sent)];
    const distance = this.lanes.x(message.to) - x1;
    const x2 = x1 + distance - Math.sign(distance) * (hasArrived ? 6 : this.lanes.gap * 0.3);
    const y2 = hasArrived ? this.positions.get(message.received) : y1 + 14;
    const attributes = { class: "message" + (hasArrived ? "" : " undelivered"), tabindex: 0, role: "button", "aria-label": message.details.join(", ") };
    const arrow = this.#drawArrow({ x1, y1, x2, y2 }, message.label, message.received === LOST ? CROSS : TIP, attributes);
    arrow.addEventListener("click", () => this.onSelect(message));
    arrow.addEventListener("focus", () => this.onSelect(message));
    this.arrows.set(message, arrow);
  }

  #drawExchange({ node, isReply, label }, y) {
    const [client, server] = [this.lanes.x(CLIENTS), this.lanes.x(node)];
    if (node === CLIENTS) this.labels.add(label, { x1: client, y1: y, x2: this.lanes.x(1), y2: y });
    else if (isReply) this.#drawArrow({ x1: server, y1: y, x2: client + 2, y2: y + 12 }, label, TIP, { class: "exchange" });
    else this.#drawArrow({ x1: client, y1: y - 12, x2: server - 6, y2: y }, label, TIP, { class: "exchange" });
  }

  #drawArrow(line, label, tip, attributes) {
    const { x1, y1, x2, y2 } = line;
    const angle = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
    const arrow = shape(
      "g",
      attributes,
      shape("title", {}, label),
      shape("line", { class: "target", ...line }),
      shape("line", { class: "shaft", ...line }),
      shape("path", { class: "tip", d: tip, transform: `translate(${x2} ${y2}) rotate(${angle})` }),
    );
    this.svg.append(arrow);
    this.labels.reserve(x2, y2, 7);
    this.labels.add(label, line);
    return arrow;
  }

  #drawEvent({ step, y }) {
    if (step.node === 0 && step.exchanges.length === 0) {
      this.svg.append(shape("line", { class: "band " + step.kind, x1: this.lanes.x(1) - 12, x2: this.lanes.width - 4, y1: y, y2: y }));
      return;
    }
    const x = this.lanes.x(step.node || step.exchanges[0].node);
    this.svg.append(shape("circle", { class: "event " + step.kind, cx: x, cy: y, r: step.isContext ? 3 : 5.5 }));
    this.labels.reserve(x, y, 8);
  }

  highlight(isSelected) {
    for (const [message, arrow] of this.arrows) arrow.classList.toggle("selected", isSelected(message));
  }
}
