/* Paints an order as a line through numbered points, with the model states and the point where it
   gets stuck. */

class RoutePainter {
  constructor(painter) {
    this.painter = painter;
  }

  paint(view) {
    this.view = view;
    const { points, order } = view;
    this.view.orderIsDrawn = true;
    if (!order) return;
    if (points.x.length === 0) {
      this.#deadEnd(order);
      return;
    }
    const { ctx, palette, camera, plot } = this.painter;
    const first = Math.max(0, lowerBound(points.x, camera.left) - 1);
    const last = Math.min(points.x.length - 1, lowerBound(points.x, camera.right));
    const count = last - first + 1;
    this.view.orderIsDrawn = count <= plot / 5;
    if (!this.view.orderIsDrawn) return;
    const hasRoom = this.painter.rowHeight >= 30;
    const dot = count <= plot / 40 && hasRoom ? 9 : count <= plot / 12 ? 4 : 2;
    ctx.strokeStyle = palette.accent;
    ctx.lineWidth = 1.5;
    ctx.globalAlpha = 0.55;
    ctx.beginPath();
    for (let i = first; i <= last; i++) ctx.lineTo(this.painter.x(points.x[i]), this.#pointY(order.steps[points.steps[i]]));
    ctx.stroke();
    ctx.globalAlpha = 1;
    if (last === points.x.length - 1 && order.stuck !== NONE) this.#deadEnd(order);
    for (let i = first; i <= last; i++) {
      const step = points.steps[i];
      this.#point(this.painter.x(points.x[i]), this.#pointY(order.steps[step]), dot, String(order.number(step)));
    }
  }

  /** Points sit on the upper edge of bars, clear of the labels. */
  #pointY(id) {
    const middle = this.painter.rowMiddle(this.painter.scene.row(id));
    return this.painter.rowHeight > 36 ? middle - this.painter.barHeight() / 2 : middle;
  }

  #point(x, y, radius, number) {
    const { ctx, palette } = this.painter;
    const half = radius < 9 ? radius : Math.max(radius, number.length * 3.2 + 4);
    ctx.beginPath();
    ctx.roundRect(x - half, y - radius, half * 2, radius * 2, radius);
    ctx.fillStyle = palette.accent;
    ctx.fill();
    ctx.lineWidth = 1.5;
    ctx.strokeStyle = palette.paper;
    ctx.stroke();
    if (radius < 9) return;
    ctx.fillStyle = palette.accentInk;
    ctx.font = "bold 10px " + palette.sans;
    ctx.textAlign = "center";
    ctx.textBaseline = "middle";
    ctx.fillText(number, x, y + 0.5);
  }

  /** Draws a line from the last point to the operation that cannot come next. */
  #deadEnd(order) {
    const { ctx, palette, scene } = this.painter;
    if (!scene.shows(order.stuck)) return;
    const { steps, x: positions } = this.view.points;
    const last = positions.length - 1;
    const x = this.painter.x(scene.latest(order.stuck));
    const y = this.#pointY(order.stuck);
    ctx.strokeStyle = palette.badEdge;
    ctx.lineWidth = 2;
    if (last >= 0) {
      ctx.setLineDash([5, 4]);
      ctx.beginPath();
      ctx.moveTo(this.painter.x(positions[last]), this.#pointY(order.steps[steps[last]]));
      ctx.lineTo(x, y);
      ctx.stroke();
      ctx.setLineDash([]);
    }
    ctx.beginPath();
    ctx.arc(x, y, 10, 0, 2 * Math.PI);
    ctx.fillStyle = palette.paper;
    ctx.fill();
    ctx.stroke();
    ctx.lineWidth = 2.5;
    ctx.beginPath();
    for (const slope of [1, -1]) {
      ctx.moveTo(x - 4, y - 4 * slope);
      ctx.lineTo(x + 4, y + 4 * slope);
    }
    ctx.stroke();
  }

  /** Paints the model state between consecutive points. */
  paintStates() {
    const { order, points } = this.view;
    if (!order || !this.view.orderIsDrawn || points.x.length === 0) return;
    const { scene, camera, model } = this.painter;
    const { steps, x } = points;
    const count = steps.length;
    const first = Math.max(0, lowerBound(x, camera.left) - 1);
    if (first === 0) this.#state(scene.start, x[0], order.states[0], order.stateBefore(steps[0]));
    for (let i = first; i < count && x[i] <= camera.right; i++) {
      const isLast = i === count - 1;
      const next = isLast ? order.states.at(-1) : order.stateBefore(steps[i + 1]);
      const to = isLast && scene.shows(order.stuck) ? scene.latest(order.stuck) : isLast ? scene.end : x[i + 1];
      const problem = isLast && scene.shows(order.stuck) ? "   ✗ here " + model.label(order.stuck) + " is not possible" : "";
      this.#state(x[i], to, order.stateAfter(steps[i]), next, problem);
    }
  }

  /**
   * Paints one state. Hidden steps may change it between two visible ones, so `first` and `last`
   * can differ.
   */
  #state(from, to, first, last, problem = "") {
    const { ctx, palette, width } = this.painter;
    const left = Math.max(this.painter.x(from), GUTTER - 4);
    const right = Math.min(this.painter.x(to), width + 4);
    if (right - left < 2) return;
    const y = this.painter.top + this.painter.body + 7;
    const height = STATES - 14;
    ctx.fillStyle = palette.state;
    ctx.strokeStyle = problem ? palette.badEdge : palette.stateEdge;
    ctx.lineWidth = 1;
    ctx.beginPath();
    ctx.rect(left + 1, y, right - left - 2, height);
    ctx.fill();
    ctx.stroke();
    const text = (first === last ? first : first + " … " + last) + problem;
    this.painter.write(text, left + 6, y + height / 2 + 0.5, right - left - 8, palette.stateInk, "12px " + palette.mono);
  }
}
