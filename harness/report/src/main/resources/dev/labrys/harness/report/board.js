/* The chart board: all panels of a run, stacked on a shared time axis. */

const BOARD_COLORS = [
  "serves", "serves-edge", "paused", "down", "down-ink", "outage", "stall",
  "node-1", "node-2", "node-3", "node-4", "node-5", "node-6", "node-7",
];

class Board {
  constructor(model) {
    this.model = model;
    this.canvas = byId("boardcanvas");
    this.backdrop = document.createElement("canvas");
    this.view = { choice: NONE, shown: [true, true, true], cursor: NONE, pointer: null, highlight: NONE, pinned: NONE, selection: null };
    this.listeners = [];
    this.faults = new FaultPanel(model);
    this.latency = new LatencyPanel(model);
    this.rate = new RatePanel(model);
    const losses = model.losses.map((loss) => new LossPanel(model, loss));
    this.panels = [this.faults, new WindowPanel(model), ...losses, this.latency, this.rate];
    const resources = new Set(model.nodes.flatMap((node) => node.resources.map((series) => series.name)));
    for (const name of resources) this.panels.push(new ResourcePanel(model, name));
    for (const group of model.shownGroups()) this.panels.push(new LeaderPanel(model, group));
    for (const node of model.nodes) this.panels.push(new NodePanel(model, node));
    this.panels.push(new IntervalPanel("service", model.outages, "outage"));
    if (model.audit !== NONE) this.panels.push(new IntervalPanel("audit", [{ from: model.audit, to: model.end }], "servesEdge"));
    if (model.stalls.length > 0) this.panels.push(new IntervalPanel("host", model.stalls, "stall"));
    this.#stack();
    this.camera = new Camera(() => this.#moved());
    const margin = model.end * 0.005;
    this.scene = { start: -margin, end: model.end + margin, axis: TIME };
    this.camera.fit(this.scene);
    this.retheme();
  }

  #stack() {
    let y = 8;
    for (const panel of this.panels) {
      panel.top = y;
      const isStrip = panel instanceof NodePanel || panel instanceof IntervalPanel;
      y += panel.height + (isStrip ? 3 : PANEL_GAP);
    }
    this.bottom = y - 6;
    this.height = this.bottom + AXIS;
  }

  /** Registers a listener that is called when the visible time range changes. */
  onMove(listener) {
    this.listeners.push(listener);
  }

  #moved() {
    this.refresh();
    for (const listener of this.listeners) listener();
  }

  /** Schedules a full repaint. */
  refresh() {
    this.isStale = true;
    this.draw();
  }

  /** Schedules a repaint of the overlay. */
  draw() {
    this.frame ??= requestAnimationFrame(() => {
      this.frame = null;
      this.#paint();
    });
  }

  retheme() {
    this.palette = readPalette(BOARD_COLORS);
    this.refresh();
  }

  resize() {
    this.width = this.canvas.parentElement.clientWidth; // Needed before the first paint.
    this.camera.width = Math.max(50, this.width - GUTTER);
    this.refresh();
  }

  x(at) {
    return GUTTER + this.camera.x(at);
  }

  at(x) {
    return clamp(this.camera.at(x - GUTTER), this.scene.start, this.scene.end);
  }

  clipped(y, height, draw) {
    this.ctx.save();
    this.ctx.beginPath();
    this.ctx.rect(GUTTER, y, this.width - GUTTER, height);
    this.ctx.clip();
    draw();
    this.ctx.restore();
  }

  #paint() {
    const { ctx, width } = prepare(this.canvas, this.height);
    if (width === 0) return;
    this.width = width;
    if (this.isStale || this.backdrop.width !== this.canvas.width) this.#backdrop();
    this.isStale = false;
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.drawImage(this.backdrop, 0, 0);
    const ratio = this.canvas.width / width;
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.ctx = ctx;
    this.clipped(0, this.bottom, () => this.#overlay());
  }

  /** Paints the static layer, which does not change when the pointer moves. */
  #backdrop() {
    this.backdrop.width = this.canvas.width;
    this.backdrop.height = this.canvas.height;
    const ctx = this.backdrop.getContext("2d");
    const ratio = this.canvas.width / this.width;
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.ctx = ctx;
    ctx.fillStyle = this.palette.paper;
    ctx.fillRect(0, 0, this.width, this.height);
    this.#axis();
    this.faults.shade(this, this.faults.top, this.bottom - this.faults.top);
    for (const panel of this.panels) panel.paint(this);
    this.clipped(0, this.bottom, () => this.#culprits());
  }

  #axis() {
    const { ctx, palette, camera } = this;
    ctx.font = "11px " + palette.sans;
    ctx.textBaseline = "middle";
    ctx.textAlign = "center";
    for (const tick of ticks(camera.left, camera.right, camera.width / 110, 0)) {
      const x = Math.round(this.x(tick.at)) + 0.5;
      if (x < GUTTER) continue;
      ctx.strokeStyle = palette.line;
      ctx.lineWidth = 1;
      ctx.beginPath();
      ctx.moveTo(x, this.latency.top);
      ctx.lineTo(x, this.bottom + 5);
      ctx.stroke();
      ctx.fillStyle = palette.faint;
      const half = ctx.measureText(tick.label).width / 2;
      if (x - half > GUTTER - 20 && x + half < this.width) ctx.fillText(tick.label, x, this.bottom + AXIS / 2 + 2);
    }
  }

  #culprits() {
    const { ctx, palette } = this;
    for (const { at } of this.model.culprits) {
      if (at === NONE) continue;
      const x = this.x(at);
      ctx.fillStyle = palette.badEdge;
      ctx.fillRect(x - 0.75, this.latency.top, 1.5, this.bottom - this.latency.top);
      const left = x + 80 > this.width ? x - 76 : x + 4;
      ctx.fillStyle = palette.bad;
      ctx.beginPath();
      ctx.roundRect(left, this.latency.top + 2, 72, 18, 9);
      ctx.fill();
      inside(this, "✗ culprit", left + 11, this.latency.top + 11.5, 70, palette.badInk, "600 ");
    }
  }

  #overlay() {
    const { ctx, palette, view, model } = this;
    const marked = view.highlight !== NONE ? view.highlight : view.pinned;
    if (marked !== NONE) {
      const { from, to } = model.faults[marked];
      this.#band(from, to, palette.faultEdge, 0.22);
      ctx.fillStyle = palette.faultEdge;
      ctx.fillRect(this.x(from) - 1, 0, 2, this.bottom);
      ctx.fillRect(this.x(to) - 1, 0, 2, this.bottom);
    }
    if (view.selection) this.#band(view.selection.from, view.selection.to, palette.focus, 0.2);
    if (view.cursor !== NONE) {
      ctx.fillStyle = palette.focus;
      ctx.fillRect(this.x(view.cursor) - 1, 0, 2, this.bottom);
    }
    if (view.pointer) {
      ctx.fillStyle = palette.faint;
      ctx.fillRect(Math.round(view.pointer.x), this.latency.top, 1, this.bottom - this.latency.top);
      const { point } = view.pointer;
      if (point) {
        ctx.strokeStyle = palette.focus;
        ctx.lineWidth = 2;
        ctx.beginPath();
        ctx.arc(this.x(point.at), this.latency.y(point.took), 6, 0, 7);
        ctx.stroke();
      }
    }
  }

  #band(from, to, color, alpha) {
    const left = this.x(Math.min(from, to));
    const right = this.x(Math.max(from, to));
    this.ctx.globalAlpha = alpha;
    this.ctx.fillStyle = color;
    this.ctx.fillRect(left, 0, Math.max(right - left, 2), this.bottom);
    this.ctx.globalAlpha = 1;
  }

  /** Moves the cursor to a time, and scrolls it into view. */
  point(at) {
    this.view.cursor = at;
    if (at !== NONE && (at < this.camera.left || at > this.camera.right)) this.camera.reveal(at, at);
    this.draw();
  }
}
