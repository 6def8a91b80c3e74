/* Paints a scene: faults in the background, operations as bars, and the order as a numbered line. */

const GUTTER = 92;
const AXIS = 28;
const LANE = 22;
const MAX_LANES = 3;
const STATES = 34;
const MIN_BAR_WIDTH = 3;
const MIN_CHARS = 4;
const MIN_ROW_HEIGHT = 20;

class Painter {
  constructor(canvas, model) {
    this.canvas = canvas;
    this.model = model;
    this.route = new RoutePainter(this);
    this.refresh();
  }

  /** Reloads the colors after a theme change. */
  refresh() {
    this.palette = readPalette();
    const ctx = this.canvas.getContext("2d");
    ctx.font = "12px " + this.palette.mono;
    this.charWidth = ctx.measureText("m".repeat(20)).width / 20;
  }

  /** Computes the layout of a scene for the available height. Returns the height used. */
  arrange(scene, order, available) {
    this.scene = scene;
    this.lanes = packFaults(scene, this.model.faults);
    this.hasStates = order !== null && order.states.length > 0;
    this.top = 14 + (this.lanes.count > 0 || this.model.notes.length > 0 ? Math.max(1, this.lanes.count) * LANE + 4 : 0);
    this.bottom = AXIS + (this.hasStates ? STATES : 0);
    const rows = Math.max(1, scene.rows.length);
    const space = Math.max(160, available - this.top - this.bottom);
    this.rowHeight = clamp(Math.floor(space / rows), MIN_ROW_HEIGHT, rows <= 6 ? 64 : 44);
    this.body = Math.min(space, rows * this.rowHeight);
    this.overflow = rows * this.rowHeight - this.body;
    return this.top + this.body + this.bottom;
  }

  rowTop(row) {
    return this.top + row * this.rowHeight - this.camera.top;
  }

  rowMiddle(row) {
    return this.rowTop(row) + this.rowHeight / 2;
  }

  paint(view) {
    this.view = view;
    this.camera = view.camera;
    const { ctx, width, height } = prepare(this.canvas, this.top + this.body + this.bottom);
    this.ctx = ctx;
    this.width = width;
    this.height = height;
    this.plot = width - GUTTER;
    ctx.fillStyle = this.palette.paper;
    ctx.fillRect(0, 0, width, height);
    this.#clipped(GUTTER, 0, this.plot, height, () => {
      this.#grid();
      this.#faults();
    });
    this.#clipped(GUTTER, this.top, this.plot, this.body, () => {
      this.view.flag = null;
      this.#bars();
      this.route.paint(this.view);
      this.#marks();
      this.#flag();
    });
    if (this.hasStates) this.#clipped(GUTTER, this.top + this.body, this.plot, STATES, () => this.route.paintStates());
    this.#gutter();
  }

  #clipped(x, y, width, height, draw) {
    this.ctx.save();
    this.ctx.beginPath();
    this.ctx.rect(x, y, width, height);
    this.ctx.clip();
    draw();
    this.ctx.restore();
  }

  x(at) {
    return GUTTER + this.camera.x(at);
  }

  #grid() {
    const { ctx, palette } = this;
    for (let row = 0; row < this.scene.rows.length; row++) {
      const top = this.rowTop(row);
      if (row % 2 === 0 && top < this.top + this.body && top + this.rowHeight > this.top) {
        ctx.fillStyle = palette.stripe;
        const from = Math.max(top, this.top);
        ctx.fillRect(GUTTER, from, this.plot, Math.min(top + this.rowHeight, this.top + this.body) - from);
      }
    }
    const y = this.height - AXIS;
    ctx.strokeStyle = palette.line;
    ctx.fillStyle = palette.faint;
    ctx.font = "11px " + palette.sans;
    ctx.textBaseline = "middle";
    ctx.textAlign = "left";
    if (this.scene.axis === EVEN) {
      ctx.fillText("journal order →  not to scale", GUTTER + 4, y + AXIS / 2);
      return;
    }
    ctx.textAlign = "center";
    for (const tick of ticks(this.camera.left, this.camera.right, this.plot / 110, this.model.epoch)) {
      const x = Math.round(this.x(tick.at)) + 0.5;
      ctx.beginPath();
      ctx.moveTo(x, this.top - 6);
      ctx.lineTo(x, y + 5);
      ctx.stroke();
      const half = ctx.measureText(tick.label).width / 2;
      if (x - half > GUTTER && x + half < this.width) ctx.fillText(tick.label, x, y + AXIS / 2 + 2);
    }
  }

  #faults() {
    const { ctx, palette, lanes } = this;
    const bars = [];
    for (const { fault, lane, from, to } of lanes.placed) {
      const left = Math.max(this.x(from), GUTTER);
      const right = Math.min(this.x(to), this.width);
      if (right < GUTTER || left > this.width) continue;
      const barWidth = Math.max(right - left, 2);
      ctx.fillStyle = palette.fault;
      ctx.fillRect(left, 14, barWidth, this.top + this.body - 14);
      ctx.fillStyle = palette.faultHatch;
      ctx.fillRect(left, this.top, barWidth, this.body);
      bars.push({ fault, left, barWidth, y: 14 + lane * LANE });
    }
    // The background of one fault must not cover the label of another.
    for (const { fault, left, barWidth, y } of bars) {
      ctx.fillStyle = palette.faultEdge;
      ctx.fillRect(left, y, barWidth, 2);
      const text = fault.label + (fault.targets ? " " + fault.targets : "");
      this.write(text, left + 6, y + LANE / 2 + 1, barWidth - 10, palette.faultInk, "600 11px " + palette.sans, 6.8);
    }
    ctx.fillStyle = palette.faultInk;
    for (const note of this.model.notes) {
      const x = this.x(this.scene.positionOf(note.at));
      if (x < GUTTER || x > this.width) continue;
      ctx.beginPath();
      ctx.moveTo(x - 5, this.top - 9);
      ctx.lineTo(x + 5, this.top - 9);
      ctx.lineTo(x, this.top - 2);
      ctx.fill();
    }
  }

  /** Draws as much of the text as fits, left-aligned and vertically centered on `y`. */
  write(text, x, y, space, color, font, charWidth = this.charWidth) {
    const max = Math.floor(space / charWidth);
    if (max < Math.min(text.length, MIN_CHARS)) return;
    this.ctx.fillStyle = color;
    this.ctx.font = font;
    this.ctx.textAlign = "left";
    this.ctx.textBaseline = "middle";
    this.ctx.fillText(text.length <= max ? text : text.slice(0, max - 1) + "…", x, y);
  }

  #bars() {
    this.scene.rows.forEach((row, index) => {
      const top = this.rowTop(index);
      if (top + this.rowHeight >= this.top && top <= this.top + this.body) this.#row(row.ids, top);
    });
  }

  /**
   * Paints a row. Very narrow bars are merged, so the cost of a frame depends on pixels, not
   * operations.
   */
  #row(ids, top) {
    const { camera, scene, model } = this;
    const y = top + (this.rowHeight - this.barHeight()) / 2;
    const runs = [new Run(), new Run(), new Run()];
    for (let i = scene.firstEndingAfter(ids, camera.left); i < ids.length; i++) {
      const id = ids[i];
      const from = this.x(scene.from(id));
      if (from > this.width) break;
      const to = this.x(scene.tail(ids, i));
      if (to - from < MIN_BAR_WIDTH && !this.#isHighlighted(id)) {
        const outcome = model.outcome[id];
        if (!runs[outcome].extend(from, to)) {
          this.#mergedBar(runs[outcome], outcome, y);
          runs[outcome].begin(from, to);
        }
      } else {
        this.#bar(id, from, Math.max(to, from + MIN_BAR_WIDTH), y);
      }
    }
    runs.forEach((run, outcome) => this.#mergedBar(run, outcome, y));
  }

  barHeight() {
    return Math.min(30, this.rowHeight - (this.rowHeight > 30 ? 12 : 6));
  }

  #isHighlighted(id) {
    return this.model.inMinimal[id] === 1 || id === this.view.focus;
  }

  #mergedBar(run, outcome, y) {
    if (run.isEmpty) return;
    const { ctx, palette } = this;
    ctx.globalAlpha = this.view.matches ? 0.2 : [0.5, 0.9, 0.6][outcome];
    ctx.fillStyle = [palette.okEdge, palette.unknownEdge, palette.failedEdge][outcome];
    ctx.fillRect(run.from, y + 4, run.to - run.from, this.barHeight() - 8);
    ctx.globalAlpha = 1;
  }

  #bar(id, from, to, y) {
    const { ctx, palette, model } = this;
    const height = this.barHeight();
    const outcome = model.outcome[id];
    const isCulprit = id === model.culprit;
    const returnTime = outcome === UNKNOWN ? Math.min(this.x(this.scene.to(id)), to) : to;
    const left = Math.max(from, GUTTER - 8);
    const right = Math.min(to, this.width + 8);
    ctx.globalAlpha = this.view.matches && !this.view.matches[id] ? 0.22 : 1;
    ctx.lineWidth = isCulprit ? 2.5 : 1.25;
    ctx.setLineDash(outcome === FAILED ? [2, 3] : []);
    ctx.strokeStyle = isCulprit ? palette.badEdge : [palette.okEdge, palette.unknownEdge, palette.failedEdge][outcome];
    ctx.fillStyle = isCulprit ? palette.bad : [palette.ok, palette.unknownHatch, "transparent"][outcome];
    ctx.beginPath();
    if (outcome === UNKNOWN) openEnd(ctx, left, y, right, height);
    else ctx.roundRect(left, y, Math.max(right - left, 1), height, Math.min(5, (right - left) / 2));
    ctx.fill();
    ctx.stroke();
    ctx.setLineDash([]);
    if (outcome === UNKNOWN && returnTime < right - 4) this.#timeoutMark(returnTime, y, height);
    const ink = isCulprit ? palette.badInk : [palette.okInk, palette.unknownInk, palette.failedInk][outcome];
    const start = Math.max(from, GUTTER) + 8;
    const label = (isCulprit ? "✗ " : "") + model.label(id);
    // A long label would hide other operations in the row and look like part of the bar.
    const brief = label.length > 40 ? label.slice(0, 39) + "…" : label;
    if (isCulprit && (right - start - 6) / this.charWidth < brief.length) {
      this.view.flag = { label: brief, from: left, to: right, y: y + height / 2 };
    } else if (height >= 14) {
      this.write(label, start, y + height / 2 + 0.5, right - start - 6, ink, (isCulprit ? "bold " : "") + "12px " + palette.mono);
    }
    if (outcome === FAILED) this.#strike(left, right, y + height / 2 + 4.5);
    if (this.view.isWhole && !isCulprit && model.inMinimal[id]) this.#underline(left, right, y + height);
    ctx.globalAlpha = 1;
  }

  /** Draws the culprit's label next to its bar, if the bar is too short to hold it. */
  #flag() {
    const { ctx, palette, view } = this;
    if (!view.flag) return;
    const { label, from, to, y } = view.flag;
    const barWidth = label.length * this.charWidth + 16;
    const fitsAfter = to + 16 + barWidth < this.width;
    const left = fitsAfter ? to + 16 : Math.max(GUTTER + 2, from - barWidth - 6);
    ctx.fillStyle = palette.bad;
    ctx.beginPath();
    ctx.roundRect(left, y - 11, barWidth, 22, 11);
    ctx.fill();
    this.write(label, left + 8, y + 0.5, barWidth, palette.badInk, "bold 12px " + palette.mono);
  }

  /** Marks where the client stopped waiting for an operation with an unknown outcome. */
  #timeoutMark(x, y, height) {
    this.ctx.setLineDash([2, 2]);
    this.ctx.beginPath();
    this.ctx.moveTo(x, y);
    this.ctx.lineTo(x, y + height);
    this.ctx.stroke();
    this.ctx.setLineDash([]);
  }

  #strike(left, right, y) {
    this.ctx.fillStyle = this.palette.failedEdge;
    this.ctx.fillRect(left + 3, y, Math.max(0, right - left - 6), 1);
  }

  #underline(left, right, y) {
    this.ctx.fillStyle = this.palette.accent;
    this.ctx.fillRect(left, y + 1.5, right - left, 3);
  }

  #marks() {
    const { view, scene, ctx, palette } = this;
    for (const [id, color, width] of [[view.hover, palette.faint, 1.5], [view.focus, palette.focus, 3]]) {
      if (!scene.shows(id)) continue;
      const height = this.barHeight();
      const left = Math.max(this.x(scene.from(id)), GUTTER - 9);
      const ids = scene.rows[scene.row(id)].ids;
      const right = Math.min(this.x(scene.tail(ids, lowerBound(ids, id))), this.width + 9);
      ctx.strokeStyle = color;
      ctx.lineWidth = width;
      ctx.beginPath();
      ctx.roundRect(left - 3, this.rowMiddle(scene.row(id)) - height / 2 - 3, Math.max(right - left, MIN_BAR_WIDTH) + 6, height + 6, 7);
      ctx.stroke();
    }
  }

  #gutter() {
    const { ctx, palette } = this;
    ctx.fillStyle = palette.paper;
    ctx.fillRect(0, 0, GUTTER, this.height);
    ctx.strokeStyle = palette.line;
    ctx.lineWidth = 1;
    ctx.strokeRect(GUTTER - 0.5, this.top, 0, this.body);
    const write = (text, y, color, weight = "") =>
      this.write(text, 14, y, GUTTER - 18, color, weight + "12px " + palette.sans, 6.4);
    this.#clipped(0, this.top, GUTTER, this.body, () => {
      this.scene.rows.forEach((row, index) => {
        const hasCulprit = this.model.culprit !== NONE && this.model.process[this.model.culprit] === row.process;
        write("process " + row.process, this.rowMiddle(index), hasCulprit ? palette.badEdge : palette.ink, hasCulprit ? "bold " : "");
      });
    });
    const hidden = Math.round((this.overflow - this.camera.top) / this.rowHeight);
    if (hidden > 0) write("▾ " + hidden + " more", this.height - AXIS / 2 + 2, palette.faint);
    if (this.camera.top > 0) write("▴", this.top - 7, palette.faint);
    if (this.overflow > 0) this.#scrollMark();
    if (this.lanes.count > 0) write("faults", 14 + LANE / 2 + 1, palette.faultInk);
    if (this.hasStates) write("model state", this.top + this.body + 17, palette.faint);
  }

  /** Draws a scroll indicator when not all rows fit. */
  #scrollMark() {
    const part = this.body / (this.body + this.overflow);
    this.ctx.fillStyle = this.palette.faint;
    this.ctx.beginPath();
    this.ctx.roundRect(this.width - 6, this.top + this.camera.top * part, 4, this.body * part, 2);
    this.ctx.fill();
  }
}
