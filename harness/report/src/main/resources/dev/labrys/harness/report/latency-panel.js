/* The latency chart: one point per operation, with lines for the median and the 99th percentile. */

const LATENCY_HEIGHT = 230;
const POINT = 2.5;

/** Above this many points of one outcome, the points become more transparent. */
const SPARSE = 300;

class LatencyPanel {
  constructor(model) {
    this.model = model;
    this.height = LATENCY_HEIGHT;
    let min = Infinity;
    let max = 0;
    for (const { took } of model.functions) {
      for (const nanos of took) {
        min = Math.min(min, nanos);
        max = Math.max(max, nanos);
      }
    }
    if (max === 0) [min, max] = [1e6, 1e7];
    this.low = Math.floor(Math.log10(min) + 1e-9);
    this.high = Math.max(Math.ceil(Math.log10(max) - 1e-9), this.low + 1);
    this.counts = [0, 0, 0];
    for (const { outcome } of model.functions) for (const code of outcome) this.counts[code]++;
  }

  y(nanos) {
    const part = (Math.log10(nanos) - this.low) / (this.high - this.low);
    return this.top + this.height - 4 - part * (this.height - TITLE - 4);
  }

  paint(board) {
    gutterText(board, "latency", this.top + 8, board.palette.ink, "600 ");
    const step = Math.ceil((this.high - this.low) / 6);
    for (let power = this.low; power <= this.high; power += step) {
      scaleMark(board, duration(10 ** power), this.y(10 ** power));
    }
    board.clipped(this.top, this.height, () => {
      this.#points(board);
      this.#line(board, "p99", [5, 3]);
      this.#line(board, "p50", []);
    });
    if (this.model.functions.length === 0) inside(board, "no operations were recorded", GUTTER + 12, this.top + this.height / 2, 400, board.palette.faint);
  }

  #points(board) {
    const { ctx, palette, view } = board;
    for (const outcome of [OK, FAILED, UNKNOWN]) {
      if (!view.shown[outcome]) continue;
      ctx.globalAlpha = clamp(0.9 - Math.log10(Math.max(this.counts[outcome], SPARSE) / SPARSE) * 0.27, 0.3, 0.9);
      ctx.fillStyle = ctx.strokeStyle = [palette.okEdge, palette.unknownEdge, palette.failedEdge][outcome];
      ctx.lineWidth = 1.3;
      ctx.beginPath();
      for (const points of this.model.points(view.choice)) this.#marks(board, points, outcome);
      if (outcome === FAILED) ctx.stroke();
      else ctx.fill();
    }
    ctx.globalAlpha = 1;
  }

  /** Draws ok as a square, unknown as a triangle, and failed as a cross. */
  #marks(board, points, outcome) {
    const { ctx, camera } = board;
    const first = lowerBound(points.at, camera.left);
    for (let i = first; i < points.at.length && points.at[i] <= camera.right; i++) {
      if (points.outcome[i] !== outcome) continue;
      const x = board.x(points.at[i]);
      const y = this.y(points.took[i]);
      if (outcome === OK) {
        ctx.rect(x - POINT / 2, y - POINT / 2, POINT, POINT);
      } else if (outcome === UNKNOWN) {
        ctx.moveTo(x, y - 3.5);
        ctx.lineTo(x + 3.5, y + 2.5);
        ctx.lineTo(x - 3.5, y + 2.5);
      } else {
        ctx.moveTo(x - 2.5, y - 2.5);
        ctx.lineTo(x + 2.5, y + 2.5);
        ctx.moveTo(x + 2.5, y - 2.5);
        ctx.lineTo(x - 2.5, y + 2.5);
      }
    }
  }

  #line(board, name, dashes) {
    const { ctx, palette } = board;
    const numbers = this.model.series(board.view.choice)[name];
    const { bucket } = this.model;
    const trace = () => {
      ctx.beginPath();
      numbers.forEach((nanos, i) => {
        if (nanos < 0) return;
        const y = this.y(Math.max(nanos, MIN_NANOS));
        const isJoined = i > 0 && numbers[i - 1] >= 0;
        if (!isJoined) ctx.moveTo(board.x(i * bucket), y);
        ctx.lineTo(board.x((i + 0.5) * bucket), y);
        if (!(numbers[i + 1] >= 0)) ctx.lineTo(board.x((i + 1) * bucket), y);
      });
    };
    ctx.lineJoin = "round";
    ctx.strokeStyle = palette.paper;
    ctx.lineWidth = 4;
    ctx.globalAlpha = 0.7;
    trace();
    ctx.stroke();
    ctx.globalAlpha = 1;
    ctx.strokeStyle = palette.ink;
    ctx.lineWidth = name === "p50" ? 1.8 : 1.4;
    ctx.setLineDash(dashes);
    trace();
    ctx.stroke();
    ctx.setLineDash([]);
  }

  /** Returns the point nearest to a canvas position, or null if none is close. */
  nearest(board, x, y) {
    let best = null;
    let distance = 10;
    const reach = distance / board.camera.scale;
    for (const points of this.model.points(board.view.choice)) {
      const at = board.at(x);
      for (let i = lowerBound(points.at, at - reach); i < points.at.length && points.at[i] <= at + reach; i++) {
        if (!board.view.shown[points.outcome[i]]) continue;
        const offset = Math.hypot(board.x(points.at[i]) - x, this.y(points.took[i]) - y);
        if (offset >= distance) continue;
        distance = offset;
        best = { name: points.name, at: points.at[i], took: points.took[i], outcome: points.outcome[i] };
      }
    }
    return best;
  }
}
