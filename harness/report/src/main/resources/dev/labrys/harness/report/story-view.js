/* A story: its steps beside their diagram, and the state of the nodes after the selected step. */

const CONTEXT_STEPS = 24;
const MIN_OMITTED = 10;
const LIFELINE_LEGEND = "In the diagram, a node's line is thick while it leads, and dotted while it is down or paused.";
const LOG_LEGEND = "In a log, a box is an entry with its term, dashed until it is committed; S is in a snapshot. The bar is the commit index.";
const TAGS = { violation: "violation", repeated: "repeats", output: "output" };

async function openStories() {
  for (const root of document.querySelectorAll(".story")) new StoryView(root, await readData(root.dataset.story));
}

class StoryView {
  constructor(root, story) {
    this.story = story;
    for (const step of story.steps) step.replicas.forEach((replica, n) => (replica.name = story.nodes[n] ?? "n" + (n + 1)));
    for (const step of story.steps) step.isContext = step.kind === "context" || step.kind === "output";
    const keySteps = story.steps.filter((step) => !step.isContext);
    keySteps.forEach((step, i) => (step.number = i + 1));
    this.selected = keySteps.findLast((step) => step.kind === "violation") ?? keySteps.at(-1);
    this.expanded = new Set();
    this.#build(root, keySteps.length < story.steps.length);
    this.#list();
    new ResizeObserver(() => this.#draw()).observe(this.list);
  }

  #build(root, hasContext) {
    const button = (className, text, action) => {
      const node = element("button", { type: "button", className }, text);
      node.addEventListener("click", action);
      return node;
    };
    this.names = element("div", { className: "names", "aria-hidden": "true" });
    this.list = element("ol", { tabIndex: 0, role: "listbox", "aria-label": "Steps. Use the arrow keys to select one." });
    this.canvas = element("div", { className: "diagram" });
    this.logs = element("div", { className: "logs" });
    this.heading = element("b");
    this.details = element("div", { className: "fields", role: "status" });
    this.expand = button("expand", "Show all events here", () => this.#toggleContext());
    this.expand.hidden = !hasContext;
    const legend = LIFELINE_LEGEND + (this.story.indexes.length ? " " + LOG_LEGEND : "");
    root.replaceChildren(
      element("div", { className: "flow" }, this.names, element("div", { className: "rows" }, this.list, this.canvas), ...this.story.notes.map((note) => element("p", { className: "note" }, note))),
      element(
        "div",
        { className: "inspector" },
        element("div", { className: "stepper" }, button("previous", "↑ Back", () => this.#move(-1)), button("following", "↓ Next", () => this.#move(1)), this.expand, button("save", "Save SVG", () => this.#save())),
        this.heading,
        this.logs,
        element("p", { className: "hint" }, legend),
        this.details,
      ),
    );
    root.addEventListener("keydown", (event) => {
      const distance = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1, Home: -Infinity, End: Infinity }[event.key];
      if (distance === undefined) return;
      event.preventDefault();
      this.#move(distance);
    });
  }

  #list() {
    this.visible = this.story.steps.filter((step) => !step.isContext || this.expanded.has(step));
    this.items = this.visible.map((step) => {
      const omitted = step.omitted >= MIN_OMITTED && this.expanded.size === 0 && this.story.messages.some((message) => !message.isContext) ? [element("small", {}, `(after ${plural(step.omitted, "other message")})`)] : [];
      const tag = TAGS[step.kind] ? [element("b", { className: "tag" }, TAGS[step.kind]), " "] : [];
      const text = step.isContext ? step.text : `${step.number}. ${step.text}`;
      const item = element("li", { className: step.kind, role: "option" }, element("time", {}, seconds(step.nanos)), element("span", {}, ...tag, text, " ", ...omitted));
      item.addEventListener("click", () => this.#select(step));
      return item;
    });
    this.list.replaceChildren(...this.items);
    this.#draw();
  }

  #draw() {
    const lanes = new Lanes(this.visible, this.list.clientWidth * 0.52);
    this.list.style.setProperty("--diagram", lanes.width + "px");
    const orders = new Set([...this.expanded].map((step) => step.order));
    const messages = this.story.messages.filter((message) => !message.isContext || orders.has(message.sent) || orders.has(message.received));
    // Messages that begin or end between two steps need room for their labels.
    this.visible.forEach((step, i) => (this.items[i].style.marginTop = LABEL_HEIGHT * eventsBetween(this.visible[i - 1], step, messages).length + "px"));
    const rows = this.visible.map((step, i) => ({ step, y: this.items[i].offsetTop + this.items[i].offsetHeight / 2 }));
    this.diagram = new StoryDiagram(rows, messages, lanes, this.list.offsetHeight, (message) => this.#selectMessage(message));
    this.canvas.replaceChildren(this.diagram.svg);
    this.names.replaceChildren(lanes.names());
    this.#select(this.selected);
  }

  #select(step) {
    this.selected = step;
    const position = this.visible.indexOf(step);
    this.items.forEach((item, i) => item.setAttribute("aria-selected", String(i === position)));
    this.heading.textContent = (step.isContext ? "At " : `After step ${step.number}, at `) + seconds(step.nanos);
    const previous = this.story.steps[this.story.steps.indexOf(step) - 1];
    this.logs.replaceChildren(drawLogs(this.story.indexes, step, previous, this.logs.clientWidth));
    this.details.replaceChildren(...[...step.details, ...step.log.map((line) => "log: " + line)].map((line) => element("p", {}, line)));
    this.diagram.highlight((message) => message.sent === step.order || message.received === step.order);
  }

  #selectMessage(message) {
    this.details.replaceChildren(...message.details.map((line) => element("p", {}, line)));
    this.diagram.highlight((other) => other === message);
  }

  #move(distance) {
    const position = Math.max(0, Math.min(this.visible.length - 1, this.visible.indexOf(this.selected) + distance));
    this.#select(this.visible[position]);
    this.items[position].scrollIntoView({ block: "nearest" });
  }

  #toggleContext() {
    const { steps } = this.story;
    const position = steps.indexOf(this.selected);
    const near = this.expanded.size ? [] : steps.slice(Math.max(0, position - CONTEXT_STEPS), position + CONTEXT_STEPS + 1);
    this.expanded = new Set(near.filter((step) => step.isContext));
    if (this.selected.isContext) this.selected = steps.findLast((step, i) => i < position && !step.isContext) ?? steps.find((step) => !step.isContext);
    this.expand.textContent = this.expanded.size ? "Show only the story" : "Show all events here";
    this.#list();
    this.#move(0);
  }

  #save() {
    const url = URL.createObjectURL(new Blob([this.#export()], { type: "image/svg+xml" }));
    element("a", { href: url, download: "violation.svg" }).click();
    setTimeout(() => URL.revokeObjectURL(url), 60_000);
  }

  /** Returns the story as a standalone image, with the same layout on any screen. */
  #export() {
    const [margin, lineHeight, textWidth, logsWidth] = [16, 17, 560, 440];
    const lanes = new Lanes(this.visible, Infinity);
    const width = lanes.width + textWidth + logsWidth + 4 * margin;
    const svg = shape("svg", { width });
    const write = (style, x, y, text, columns) => {
      const lines = wrap(text, columns);
      lines.forEach((line, i) => svg.append(shape("text", { class: style, x, y: y + lineHeight * (i + 1) }, line)));
      return y + lineHeight * lines.length;
    };
    const place = (child, x, y) => svg.append(shape("g", { transform: `translate(${x} ${y})` }, child));
    const top = write("prose", margin, write("prose title", margin, 8, this.story.title, width / 8.6) + 4, "Rule: " + this.story.rule, width / 7.2) + 36;
    let y = top + 14;
    const rows = this.visible.map((step) => {
      const start = y;
      y = write("prose " + step.kind, lanes.width + 2 * margin, y, `${seconds(step.nanos)} ${step.text}`, textWidth / 7) + 18;
      return { step, y: (start + y) / 2 - 5 - top };
    });
    place(lanes.names(), margin, top - 20);
    place(new StoryDiagram(rows, [...this.diagram.arrows.keys()], lanes, y - top, () => {}).svg, margin, top);
    for (const note of this.story.notes) y = write("prose", margin, y, note, (width - logsWidth) / 7.4);
    const logs = drawLogs(this.story.indexes, this.selected, undefined, logsWidth);
    write("name", width - logsWidth - margin, top - 22, "At " + seconds(this.selected.nanos), 60);
    place(logs, width - logsWidth - margin, top + 4);
    const height = Math.max(y, top + Number(logs.getAttribute("height"))) + margin;
    svg.setAttribute("height", height);
    svg.prepend(shape("rect", { class: "paper", width, height }));
    this.logs.append(svg);
    for (const node of svg.querySelectorAll("line, path, circle, rect, text")) {
      const style = getComputedStyle(node);
      for (const name of ["fill", "stroke", "stroke-width", "stroke-dasharray", "paint-order", "font-family", "font-size", "font-weight"]) node.setAttribute(name, style.getPropertyValue(name));
    }
    svg.remove();
    return new XMLSerializer().serializeToString(svg);
  }
}

function seconds(nanos) {
  return (nanos / 1e9).toFixed(3) + " s";
}
